package io.heliograph.metricstore;

import io.heliograph.wire.metric.ExemplarView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.TreeMap;

/**
 * Samples exemplars across their whole time range, so that they cover a chart evenly. Within each
 * interval the largest values come first, because they belong to the outliers.
 */
final class ExemplarSpread {

  private static final int INTERVALS_MAX = 100;

  private record Measured(ExemplarList.Entry entry, double value) {}

  private ExemplarSpread() {}

  /** Returns at most {@code limit} entries, in no particular order. */
  static List<ExemplarList.Entry> choose(List<ExemplarList.Entry> entries, int limit) {
    if (entries.size() <= limit) {
      return entries;
    }
    // The limit must allow the same number of entries for each interval, or the last get too few.
    int perInterval = Math.ceilDiv(limit, INTERVALS_MAX);
    Collection<List<Measured>> intervals = intervals(entries, limit / perInterval);
    List<ExemplarList.Entry> chosen = new ArrayList<>(limit);
    for (int rank = 0; chosen.size() < limit; rank++) {
      for (List<Measured> interval : intervals) {
        if (rank < interval.size() && chosen.size() < limit) {
          chosen.add(interval.get(rank).entry);
        }
      }
    }
    return chosen;
  }

  /** Groups the entries into time intervals, each sorted by descending value. */
  private static Collection<List<Measured>> intervals(List<ExemplarList.Entry> entries, int count) {
    LongSummaryStatistics times =
        entries.stream().mapToLong(ExemplarList.Entry::timeUnixNanos).summaryStatistics();
    long length = (times.getMax() - times.getMin()) / count + 1;
    TreeMap<Long, List<Measured>> intervals = new TreeMap<>();
    ExemplarView view = new ExemplarView();
    for (ExemplarList.Entry entry : entries) {
      intervals
          .computeIfAbsent(
              (entry.timeUnixNanos() - times.getMin()) / length, absent -> new ArrayList<>())
          .add(new Measured(entry, value(view, entry.exemplar().array())));
    }
    intervals
        .values()
        .forEach(interval -> interval.sort(Comparator.comparingDouble(one -> -one.value)));
    return intervals.values();
  }

  private static double value(ExemplarView view, byte[] exemplar) {
    view.wrap(exemplar, 0, exemplar.length);
    return switch (view.valueType()) {
      case DOUBLE -> view.doubleValue();
      case INT -> view.intValue();
      case NONE -> 0;
    };
  }
}
