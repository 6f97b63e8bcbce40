package io.heliograph.storage.rollup;

import io.heliograph.storage.partition.PartitionReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Shrinks one tenant's rollups when their partitions are a day old.
 *
 * <p>A busy tenant closes a partition every few minutes, so {@link SlicePruning} finds all its
 * slices among the newest. Those of 10 s are most of a rollup, and stay on the local disk after an
 * eviction. They are therefore dropped once few queries need them. Confined to one thread at a
 * time.
 */
final class AgedRollups {
  private static final Duration AGE = Duration.ofDays(1);

  /** Bounds the delay for the rollups of new rows, because all files are examined after a start. */
  private static final int PARTITIONS_PER_UPDATE = 32;

  private final Set<Path> pruned = new HashSet<>();

  /** Makes the next call examine a partition again, or frees the entry of a dropped one. */
  void forget(Path partition) {
    pruned.remove(partition);
  }

  /** Prunes the rollups of some finished partitions, and returns whether any are left. */
  boolean prune(List<RollupDirectory<?>> directories, Stream<PartitionReader> finished, Instant now)
      throws IOException {
    long limitUnixNanos = TimeUnit.MILLISECONDS.toNanos(now.minus(AGE).toEpochMilli());
    List<RollupDirectory<?>> kinds =
        directories.stream().filter(files -> files.format().summaries().keepsLargeParts()).toList();
    if (kinds.isEmpty()) {
      return false;
    }
    List<PartitionReader> due =
        finished
            .filter(each ->
                each.state().isClosed() && each.state().frames().maxUnixNanos() < limitUnixNanos)
            .filter(each -> !pruned.contains(each.directory()))
            .limit(PARTITIONS_PER_UPDATE)
            .toList();
    for (PartitionReader partition : due) {
      for (RollupDirectory<?> files : kinds) {
        files.pruneNarrowest(partition);
      }
      pruned.add(partition.directory());
    }
    return due.size() == PARTITIONS_PER_UPDATE;
  }
}
