package io.heliograph.storage.change;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeMap;
import com.google.common.collect.TreeRangeMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Maps event times to the version of their last change. The size is bounded: neighbouring ranges
 * are merged and take the later version, which can only report too many changes. Not thread-safe.
 */
final class TimeVersions {

  private static final int RANGES_MAX = 256;

  private record Change(Range<Long> times, long version) {}

  private final RangeMap<Long, Long> versions = TreeRangeMap.create();

  /**
   * @param version the version; must be at least that of every earlier call
   */
  void put(long firstUnixNanos, long lastUnixNanos, long version) {
    versions.put(Range.closed(firstUnixNanos, lastUnixNanos), version);
    if (size() > RANGES_MAX) {
      coarsen(version);
    }
  }

  int size() {
    return versions.asMapOfRanges().size();
  }

  /** The times that changed after a version. */
  ImmutableRangeSet<Long> after(long version) {
    ImmutableRangeSet.Builder<Long> changed = ImmutableRangeSet.builder();
    versions
        .asMapOfRanges()
        .forEach((times, changeVersion) -> {
          if (changeVersion > version) {
            changed.add(times);
          }
        });
    return changed.build();
  }

  /** Merges the pairs that are shortest for their age, so recent changes stay precise. */
  private void coarsen(long currentVersion) {
    List<Change> changes = new ArrayList<>();
    versions.asMapOfRanges().forEach((times, version) -> changes.add(new Change(times, version)));
    List<Change> pairs =
        IntStream.range(1, changes.size())
            .mapToObj(second -> merged(changes.get(second - 1), changes.get(second)))
            .toList();
    BitSet isMerged = new BitSet();
    IntStream.range(0, pairs.size())
        .boxed()
        .sorted(Comparator.comparingDouble(pair -> lengthPerAge(pairs.get(pair), currentVersion)))
        .limit(RANGES_MAX / 4)
        .forEachOrdered(pair -> {
          if (!isMerged.get(pair) && !isMerged.get(pair + 1)) {
            isMerged.set(pair, pair + 2);
            versions.put(pairs.get(pair).times, pairs.get(pair).version);
          }
        });
  }

  private static Change merged(Change first, Change second) {
    return new Change(first.times.span(second.times), Math.max(first.version, second.version));
  }

  private static double lengthPerAge(Change change, long currentVersion) {
    double length = (double) change.times.upperEndpoint() - (double) change.times.lowerEndpoint();
    return length / (double) (currentVersion - change.version + 1);
  }
}
