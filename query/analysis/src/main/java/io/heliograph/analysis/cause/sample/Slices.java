package io.heliograph.analysis.cause.sample;

import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The parts of a time range that a sample covers. The range is divided into equal strata. A slice
 * starts with its stratum and ends when it has enough items, so the cost of reading it does not
 * depend on the traffic. At low traffic, the slices cover the whole range.
 *
 * @param all one slice per stratum
 */
public record Slices(TimeRange range, List<TimeRange> all) {

  /** A prime, so that strata do not align with jobs that run every minute or hour. */
  static final int STRATA = 11;

  /** The slices that cover a range: its strata. */
  public static Slices whole(TimeRange range) {
    long length = (range.endUnixNanos() - range.startUnixNanos()) / STRATA;
    return new Slices(
        range,
        IntStream.range(0, STRATA)
            .mapToObj(i -> {
              long start = range.startUnixNanos() + i * length;
              return new TimeRange(start, i == STRATA - 1 ? range.endUnixNanos() : start + length);
            })
            .toList());
  }

  public boolean contains(long unixNanos) {
    return indexOf(unixNanos) >= 0;
  }

  /** The index of the slice that contains a time, or -1. */
  int indexOf(long unixNanos) {
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).contains(unixNanos)) {
        return i;
      }
    }
    return -1;
  }

  /** Whether the slices contain two times and all times between them. */
  public boolean covers(long firstUnixNanos, long lastUnixNanos) {
    long uncovered = firstUnixNanos;
    for (TimeRange slice : all) {
      uncovered = slice.contains(uncovered) ? slice.endUnixNanos() : uncovered;
    }
    return uncovered > lastUnixNanos;
  }

  /** The total length of the slices. */
  public double seconds() {
    return all.stream().mapToDouble(Slices::nanos).sum() / 1e9;
  }

  static long nanos(TimeRange slice) {
    return slice.endUnixNanos() - slice.startUnixNanos();
  }

  /**
   * Shortens the slices.
   *
   * @param ends maps the index of a slice to its latest allowed end
   */
  Slices cut(IntToLongFunction ends) {
    return withEnds(i -> Math.min(all.get(i).endUnixNanos(), ends.applyAsLong(i)));
  }

  /** The longer slice of each stratum. */
  Slices union(Slices other) {
    return withEnds(i -> Math.max(all.get(i).endUnixNanos(), other.all.get(i).endUnixNanos()));
  }

  private Slices withEnds(IntToLongFunction ends) {
    return new Slices(
        range,
        IntStream.range(0, all.size())
            .mapToObj(i -> new TimeRange(all.get(i).startUnixNanos(), ends.applyAsLong(i)))
            .toList());
  }
}
