package io.heliograph.storage.engine.deletion;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.maintenance.FetchedPartition;
import io.heliograph.storage.partition.maintenance.PartitionDeleter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Scans evicted partitions until one has rows to delete or cannot be read. Most are ruled out by
 * their summaries. A partition with matching rows is downloaded and rewritten, and becomes a local
 * partition again.
 */
final class EvictedDeletionPart implements DeletionPart {

  private final List<SealedPartition> partitions;
  private final PartitionDeleter deleter;
  private final List<Path> cleared = new ArrayList<>();
  private @Nullable SealedPartition matched;
  private @Nullable FetchedPartition copy;
  private @Nullable Unread unread;
  private OptionalLong rewritten = OptionalLong.empty();
  private long deletedRows;
  private boolean isTakenOver;
  private volatile boolean isClosed;

  EvictedDeletionPart(List<SealedPartition> partitions, PartitionDeleter deleter) {
    this.partitions = List.copyOf(partitions);
    this.deleter = deleter;
  }

  @Override
  public List<Path> partitions() {
    return isTakenOver
        ? cleared
        : partitions.stream().map(partition -> partition.reader().directory()).toList();
  }

  @Override
  public void fetch() {
    for (SealedPartition partition : partitions) {
      PartitionReader reader = partition.reader();
      if (matched == null && unread == null && reader.tryRetain()) {
        try {
          scan(partition);
        } catch (CorruptFileException e) {
          unread = new Unread(reader.directory(), e);
        } finally {
          reader.release();
        }
      }
    }
  }

  private void scan(SealedPartition partition) {
    requireOpen();
    if (deleter.changes(partition.reader(), this::requireOpen)) {
      copy = FetchedPartition.of(partition, this::requireOpen);
      matched = partition;
    } else {
      cleared.add(partition.reader().directory());
    }
  }

  private void requireOpen() {
    if (isClosed) {
      throw new CancellationException("deletion was cancelled");
    }
  }

  @Override
  public void write() {
    if (copy != null) {
      rewritten = copy.rewrite(deleter);
    }
  }

  @Override
  public void releaseFetched() {
    if (copy != null) {
      copy.close();
    }
  }

  @Override
  public Progress takeOver(Stripe<?> stripe) {
    SealedPartition stub = matched;
    if (stub != null) {
      deletedRows = DeletionPart.install(stripe, stub, deleter.edit(), rewritten);
      cleared.add(stub.reader().directory());
    }
    isTakenOver = true;
    return Progress.DONE;
  }

  @Override
  public Optional<Unread> unread() {
    return Optional.ofNullable(unread);
  }

  @Override
  public long deletedRows() {
    return deletedRows;
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
