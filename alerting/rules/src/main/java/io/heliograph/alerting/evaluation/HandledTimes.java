package io.heliograph.alerting.evaluation;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.heliograph.promql.series.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The past evaluation times for which an alert must not fire, because it has fired for them, or
 * because the rule did not exist. Times are Unix milliseconds. Confined to the group's thread.
 */
final class HandledTimes {
  /** An entry of the map with one range, and the strings of a few labels without their text. */
  private static final long ALERT_BYTES = 400;

  private final Map<Labels, RangeSet<Long>> byAlert = new HashMap<>();
  private long allUntil = Long.MIN_VALUE;

  /** Adds the times from {@code first} to {@code last}, both included. */
  void add(Labels alert, long first, long last) {
    byAlert.computeIfAbsent(alert, _ -> TreeRangeSet.create()).add(Range.closed(first, last));
  }

  /** Adds all times up to one, for all alerts. That takes no memory. */
  void addAllUntil(long time) {
    byAlert.clear();
    allUntil = time;
  }

  /** Forgets the times outside a range. Later ones exist after the clock was set back. */
  void retain(long first, long last) {
    allUntil = Math.min(allUntil, last);
    byAlert
        .values()
        .removeIf(times -> {
          times.remove(Range.lessThan(first));
          times.remove(Range.greaterThan(last));
          return times.isEmpty();
        });
  }

  /**
   * Returns a test of whether any time of an alert's episode is handled.
   *
   * @param hasReplicaLabels whether a query over a longer time can add labels to the same series;
   *     see {@link ReplicaLabels}
   */
  Predicate<LateAlerts.Episode> overlap(boolean hasReplicaLabels) {
    Function<Labels, List<Labels>> views =
        hasReplicaLabels ? new NameSets(byAlert.keySet().stream())::views : List::of;
    return episode ->
        episode.first() <= allUntil
            || views.apply(episode.alert()).stream()
                .map(byAlert::get)
                .anyMatch(times ->
                    times != null
                        && times.intersects(Range.closed(episode.first(), episode.last())));
  }

  long sizeBytes() {
    return byAlert.keySet().stream().mapToLong(HandledTimes::sizeBytes).sum();
  }

  static long sizeBytes(Labels alert) {
    return ALERT_BYTES + alert.sizeBytes() + alert.textLength();
  }
}
