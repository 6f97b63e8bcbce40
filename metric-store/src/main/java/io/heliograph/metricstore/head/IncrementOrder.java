package io.heliograph.metricstore.head;

import io.heliograph.metricstore.index.CountingSort;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.series.PointReader;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.function.ObjIntConsumer;

/**
 * The order of the series in an increment: by metric, then by the bytes of their resource. This is
 * close to the order of later reads, so that consecutive series share pages.
 */
final class IncrementOrder {

  private IncrementOrder() {}

  /**
   * @param series ascending numbers; the order is preserved within a metric and resource
   */
  static int[] sort(KnownSeries known, int[] series) {
    int[] ranks = resourceRanks(known, series);
    int[] byResource =
        CountingSort.sort(
            series, each -> ranks[known.ordinal(PartKind.RESOURCE, each)], ranks.length);
    return CountingSort.sort(
        byResource, each -> known.ordinal(PartKind.METRIC, each), known.partCount(PartKind.METRIC));
  }

  private static int[] resourceRanks(KnownSeries known, int[] series) {
    BitSet used = new BitSet();
    for (int each : series) {
      used.set(known.ordinal(PartKind.RESOURCE, each));
    }
    Comparator<Integer> byBytes =
        Comparator.comparing(each -> known.part(PartKind.RESOURCE, each), Arrays::compareUnsigned);
    return ranks(used.stream().boxed().sorted(byBytes).mapToInt(i -> i).toArray(), used.length());
  }

  private static int[] ranks(int[] order, int length) {
    int[] ranks = new int[length];
    for (int rank = 0; rank < order.length; rank++) {
      ranks[order[rank]] = rank;
    }
    return ranks;
  }

  /** Visits the points of a frozen buffer by series. */
  static void forEachSeries(
      KnownSeries known,
      PointBuffer from,
      PointReader reader,
      ObjIntConsumer<SeriesPoints> visitor) {
    int[] series = sort(known, from.seriesBelow(known.seriesCount()));
    int[] ends = new int[known.seriesCount()];
    int[] points = bySeries(from, series, ends);
    int next = 0;
    for (int each : series) {
      SeriesPoints.Builder builder = new SeriesPoints.Builder(known.shape(each), ends[each] - next);
      while (next < ends[each]) {
        from.appendTo(builder, points[next++], reader);
      }
      visitor.accept(builder.build(), each);
    }
  }

  /**
   * All points, grouped by series. A counting sort is faster than following each series' chain of
   * points, where every step is a cache miss.
   *
   * @param ends receives, by series number, the position after its last point
   */
  private static int[] bySeries(PointBuffer from, int[] series, int[] ends) {
    int[] points = new int[from.count()];
    for (int point = 0; point < points.length; point++) {
      ends[from.series(point)]++;
    }
    int position = 0;
    for (int each : series) {
      int count = ends[each];
      ends[each] = position;
      position += count;
    }
    for (int point = 0; point < points.length; point++) {
      points[ends[from.series(point)]++] = point;
    }
    return points;
  }
}
