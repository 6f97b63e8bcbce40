package io.heliograph.alerting;

import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A group's evaluation times. They are stable across restarts, and offset within the interval so
 * that groups do not all run at once.
 *
 * @param interval the time between evaluations, in milliseconds
 * @param offset the offset from the multiples of the interval, in milliseconds
 */
record Schedule(long interval, long offset) {

  private static final int FIRST_EVALUATIONS_PER_SECOND = 20;

  /**
   * Spreads the evaluations that new groups get ahead of their schedules, shortest interval first.
   * A start brings thousands. If all ran at once, the urgent ones would wait behind them.
   *
   * @return by the key of the group
   */
  static Map<String, Duration> firstDelays(Stream<RuleGroup> groups) {
    Map<String, Duration> delays = new HashMap<>();
    groups
        .sorted(Comparator.comparing(RuleGroup::interval))
        .forEachOrdered(group ->
            delays.put(
                group.key(), Duration.ofSeconds(delays.size() / FIRST_EVALUATIONS_PER_SECOND)));
    return delays;
  }

  static Schedule of(RuleGroup group) {
    long interval = group.interval().toMillis();
    long hash = Labels.of(Map.of("name", group.name(), "file", group.file())).stableHash();
    return new Schedule(interval, Math.floorMod(hash, interval));
  }

  /** The latest scheduled time at or before {@code now}, in unix milliseconds. */
  long atOrBefore(long now) {
    return now - Math.floorMod(now - offset, interval);
  }

  /**
   * The evaluation time after {@code last}: the next one, or the latest one if several have passed.
   * If the clock was set back, returns the next time by the new clock.
   */
  long following(long last, long now) {
    boolean isSetBack = last - now > interval;
    return isSetBack ? atOrBefore(now) + interval : Math.max(last + interval, atOrBefore(now));
  }

  /** The number of scheduled times strictly between the two. */
  long between(long first, long second) {
    return Math.max(0, (second - first) / interval - 1);
  }
}
