package io.heliograph.alerting;

import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.promql.series.Labels;
import java.util.Map;

/**
 * The times at which a group is evaluated: the same after every restart, and spread over the
 * interval, so that not all groups have their turn at once.
 *
 * @param interval from one to the next, in milliseconds
 * @param offset of all of them from the multiples of the interval, in milliseconds
 */
record Schedule(long interval, long offset) {

  static Schedule of(RuleGroup group) {
    long interval = group.interval().toMillis();
    long hash = Labels.of(Map.of("name", group.name(), "file", group.file())).stableHash();
    return new Schedule(interval, Math.floorMod(hash, interval));
  }

  /** The last time up to {@code now}, in unix milliseconds. */
  long atOrBefore(long now) {
    return now - Math.floorMod(now - offset, interval);
  }

  /**
   * The time that is due behind {@code last}: the next one, or the present one if more than one has
   * passed. When the clock was set back, it is the next one by the new time.
   */
  long following(long last, long now) {
    boolean isSetBack = last - now > interval;
    return isSetBack ? atOrBefore(now) + interval : Math.max(last + interval, atOrBefore(now));
  }

  /** Number of times between two. */
  long between(long first, long second) {
    return Math.max(0, (second - first) / interval - 1);
  }
}
