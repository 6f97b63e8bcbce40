package io.heliograph.alerting;

import io.heliograph.alerting.evaluation.ResultWriter;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.evaluation.RuleSample;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Series of removed groups. They are marked stale unless another group produces them in time, as
 * happens when a group is renamed or moved to another file. Confined to one thread at a time.
 */
final class AbandonedSeries {

  /**
   * Series of one group.
   *
   * @param endedAt when the group was removed, in unix milliseconds
   * @param dueAt when a successor group would have produced them
   */
  private record Entry(Set<Labels> series, long endedAt, long dueAt) {}

  private final List<Entry> entries = new ArrayList<>();

  void add(Set<Labels> series, long endedAt, long dueAt) {
    if (!series.isEmpty()) {
      entries.add(new Entry(series, endedAt, dueAt));
    }
  }

  /** Writes staleness markers for the entries that are due. */
  void endDue(RulePorts ports) {
    long now = ports.clock().millis();
    for (Iterator<Entry> all = entries.iterator(); all.hasNext(); ) {
      Entry entry = all.next();
      if (entry.dueAt <= now) {
        all.remove();
        end(entry, now, ports.series(), ports.results());
      }
    }
  }

  private static void end(Entry entry, long now, SeriesAccess access, ResultWriter results) {
    Set<Labels> staleSeries = new HashSet<>(entry.series);
    Set<String> names = staleSeries.stream().map(Labels::metricName).collect(Collectors.toSet());
    for (String name : names) {
      try (SeriesAccess.Reading reading = access.begin()) {
        reading
            .series()
            .select(
                List.of(new LabelMatcher(Labels.METRIC_NAME, LabelMatcher.Kind.EQUAL, name)),
                entry.endedAt + 1,
                now,
                series -> {
                  if (hasSamples(series)) {
                    staleSeries.remove(series.labels());
                  }
                });
      }
    }
    if (!staleSeries.isEmpty()) {
      // If the write fails, the series go stale anyway after the lookback delta.
      var _ =
          results.write(
              staleSeries.stream().map(labels -> RuleSample.end(labels, entry.endedAt)).toList());
    }
  }

  private static boolean hasSamples(StoredSeries series) {
    return series.floats().size() + series.histograms().size() > 0;
  }
}
