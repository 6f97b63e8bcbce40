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
 * Series of groups that are there no more. They end, unless another group has come to give them by
 * then: groups are renamed and moved to other files. Confined to one thread at a time.
 */
final class AbandonedSeries {

  /**
   * Series of one group.
   *
   * @param endedAt when the group ended, in unix milliseconds
   * @param dueAt when another one would have given them
   */
  private record Entry(Set<Labels> series, long endedAt, long dueAt) {}

  private final List<Entry> entries = new ArrayList<>();

  void add(Set<Labels> series, long endedAt, long dueAt) {
    if (!series.isEmpty()) {
      entries.add(new Entry(series, endedAt, dueAt));
    }
  }

  /** Ends the series whose time has come. */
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
    Set<Labels> left = new HashSet<>(entry.series);
    Set<String> names = left.stream().map(Labels::metricName).collect(Collectors.toSet());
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
                    left.remove(series.labels());
                  }
                });
      }
    }
    if (!left.isEmpty()) {
      // If the log refuses, the series end by themselves when they are too old to be present.
      var _ =
          results.write(
              left.stream().map(labels -> RuleSample.end(labels, entry.endedAt)).toList());
    }
  }

  private static boolean hasSamples(StoredSeries series) {
    return series.floats().size() + series.histograms().size() > 0;
  }
}
