package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.storage.remote.RemoteReadException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Collects the reasons why a read is incomplete, from all its threads. Thread-safe. */
final class ReadWarnings {

  private final Consumer<CorruptFileException> corruption;
  private final Set<Warning> reasons = new LinkedHashSet<>();

  /** Evicted blocks that could not be fetched. No thread of this read retries them. */
  private final Set<BlockReader> unreachable = ConcurrentHashMap.newKeySet();

  /**
   * @param corruption notified of corrupt blocks
   */
  ReadWarnings(Consumer<CorruptFileException> corruption) {
    this.corruption = corruption;
  }

  synchronized void add(Warning reason) {
    reasons.add(reason);
  }

  synchronized List<Warning> all() {
    return List.copyOf(reasons);
  }

  void corrupt(CorruptFileException e) {
    add(Warning.of(e));
    corruption.accept(e);
  }

  /** Reports a failed read of a block's points. */
  void corrupt(BlockReader block, CorruptFileException e) {
    corrupt(e);
    if (RemoteReadException.isCauseOf(e)) {
      unreachable.add(block);
    }
  }

  /** Reports a failed read of a source's index. */
  void corrupt(ReadSource source, CorruptFileException e) {
    if (source.identity() instanceof BlockReader block) {
      corrupt(block, e);
    } else {
      corrupt(e);
    }
  }

  boolean isUnreachable(ReadSource source) {
    return !unreachable.isEmpty()
        && source.identity() instanceof BlockReader block
        && isUnreachable(block);
  }

  boolean isUnreachable(BlockReader block) {
    return block.remote().isPresent() && unreachable.contains(block);
  }
}
