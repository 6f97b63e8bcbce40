package io.heliograph.analysis.cause.sample;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The parts of a time range that a sample covers. The range is divided into equal strata. A slice
 * starts with its stratum and ends when it has enough items. At low traffic, the slices cover the
 * whole range. At high traffic, a slice's items are spread over many pages, which cost more to read
 * than the items do. The slices are then <i>sparse</i>: all but three are empty.
 *
 * @param all one slice per stratum
 */
public record Slices(TimeRange range, List<TimeRange> all) {

  /** A prime, so that strata do not align with jobs that run every minute or hour. */
  static final int STRATA = 11;

  /** The strata of sparse slices, evenly spaced. */
  private static final Set<Integer> RETAINED = Set.of(1, 5, 9);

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
    for (TimeRange slice : all) {
      if (slice.contains(unixNanos)) {
        return true;
      }
    }
    return false;
  }

  /** Those of a page's rows whose times are in the slices. */
  RowSet select(RowSet rows, LongColumn times) {
    RowSet selected = RowSet.none(rows.size());
    for (TimeRange slice : all) {
      selected.or(times.between(slice.startUnixNanos(), slice.lastUnixNanos()));
    }
    selected.and(rows);
    return selected;
  }

  /** Whether the slices omit strata, among them the last. */
  public boolean isSparse() {
    return nanos(all.getLast()) == 0;
  }

  /** The number of strata that are sampled. */
  int count() {
    return isSparse() ? RETAINED.size() : STRATA;
  }

  /** The number of slices that have enough items before the end of their strata. */
  int cutCount() {
    List<TimeRange> strata = whole(range).all;
    return (int)
        IntStream.range(0, STRATA)
            .filter(i -> nanos(all.get(i)) > 0 && nanos(all.get(i)) < nanos(strata.get(i)))
            .count();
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

  /**
   * Shortens the slices, and makes them sparse if the traffic is high in most of the retained
   * strata.
   *
   * @param denseNanos the traffic is high if a slice is cut to less than this
   * @param cut ends each slice when it has enough items
   */
  Slices cutOrSkip(long denseNanos, UnaryOperator<Slices> cut) {
    Slices retained = cut.apply(only(RETAINED::contains));
    long dense =
        RETAINED.stream()
            .filter(i -> nanos(retained.all.get(i)) < Math.min(denseNanos, nanos(all.get(i))))
            .count();
    return 2 * dense > RETAINED.size()
        ? retained
        : retained.union(cut.apply(only(i -> !RETAINED.contains(i))));
  }

  private Slices only(IntPredicate strata) {
    return cut(i -> strata.test(i) ? Long.MAX_VALUE : all.get(i).startUnixNanos());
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
