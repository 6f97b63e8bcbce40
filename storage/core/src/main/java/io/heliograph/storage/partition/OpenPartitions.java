package io.heliograph.storage.partition;

import io.heliograph.base.process.ProcessBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/**
 * Limits the sealed partitions whose files are open. Each takes heap and memory mappings, and their
 * number grows with tenants and retention. Thread-safe.
 *
 * <p>Reads only set a flag, so they share no lock. At the limit, the partition that was opened
 * first is closed. If it was read since the last check, it goes to the end of the queue instead.
 */
final class OpenPartitions {

  private static final long LINUX_DEFAULT_MAPPINGS_MAX = 65_530;

  /** The limit on memory mappings applies to a process, so all its stores share this instance. */
  static final OpenPartitions OF_THIS_PROCESS =
      new OpenPartitions(ProcessBudget.OF_THIS_PROCESS.openPartitions(mappingsMax()));

  private final int limit;
  private final SequencedSet<SealedFiles> queue = new LinkedHashSet<>();

  OpenPartitions(int limit) {
    this.limit = limit;
  }

  private static long mappingsMax() {
    try {
      return Long.parseLong(Files.readAllLines(Path.of("/proc/sys/vm/max_map_count")).getFirst());
    } catch (IOException e) {
      return LINUX_DEFAULT_MAPPINGS_MAX;
    }
  }

  /** Counts files that were just opened, and closes others if there are too many. */
  void add(SealedFiles opened) {
    SealedFiles unused = makeRoom(opened);
    if (unused != null) {
      // Outside the lock, because unmapping a file waits for all threads.
      unused.closeUntilRead();
    }
  }

  private synchronized @Nullable SealedFiles makeRoom(SealedFiles opened) {
    SealedFiles unused = null;
    if (queue.size() >= limit) {
      for (int left = queue.size(); left > 0 && queue.getFirst().takeWasRead(); left--) {
        queue.addLast(queue.getFirst());
      }
      unused = queue.removeFirst();
    }
    queue.addLast(opened);
    return unused;
  }

  synchronized void remove(SealedFiles closed) {
    queue.remove(closed);
  }
}
