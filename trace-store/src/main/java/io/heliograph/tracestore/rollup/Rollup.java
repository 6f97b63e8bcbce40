package io.heliograph.tracestore.rollup;

import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.tracestore.red.RedKey;
import java.util.List;

/**
 * The sums of some pages of one partition. Immutable.
 *
 * @param generation the generation of the {@link RollupManifest} in which it last changed; 0 if its
 *     calls were found within each page only
 * @param keys the keys, indexed by the numbers that cells use
 * @param hours the top level of slices, oldest first
 */
record Rollup(Coverage coverage, long generation, List<RedKey> keys, List<TimeSlice> hours) {

  static final Rollup EMPTY = new Rollup(Coverage.NONE, 0, List.of(), List.of());

  Rollup {
    keys = List.copyOf(keys);
    hours = List.copyOf(hours);
  }

  Rollup withGeneration(long number) {
    return new Rollup(coverage, number, keys, hours);
  }

  long sizeBytes() {
    return hours.stream().mapToLong(TimeSlice::sizeBytes).sum();
  }

  /** Prunes all slices but those of the latest update, which are probably still growing. */
  Rollup pruneOlder() {
    return prune(coverage, coverage.endOffset());
  }

  /** Returns the final rollup of a closed partition, all of whose pages this one covers. */
  Rollup finish(PartitionState closed) {
    return prune(coverage.whole(closed), Long.MAX_VALUE);
  }

  private Rollup prune(Coverage newCoverage, long keptSince) {
    return new Rollup(
        newCoverage, generation, keys, hours.stream().map(hour -> hour.prune(keptSince)).toList());
  }

  /** Returns a copy that does not need its file. */
  Rollup load() {
    return new Rollup(coverage, generation, keys, hours.stream().map(TimeSlice::load).toList());
  }
}
