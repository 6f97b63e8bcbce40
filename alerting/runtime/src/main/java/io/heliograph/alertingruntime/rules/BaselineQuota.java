package io.heliograph.alertingruntime.rules;

import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.limit.LimitUse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Limits the series for which the anomaly rules of all tenants keep baselines.
 *
 * <p>A rule that is deleted or replaced is not closed; it just stops evaluating. So each evaluation
 * renews the rule's reservation, which expires after three intervals. Thread-safe.
 */
final class BaselineQuota implements LimitSource {

  private static final Limit LIMIT =
      new Limit(
          "anomaly_rule_series",
          "Series of all anomaly rules",
          "A rule that needs more series fails. Aggregate by fewer labels, or raise the heap.");

  private record Reservation(int series, Instant expiry) {}

  private final long seriesMax;
  private final InstantSource clock;
  private final Map<Object, Reservation> reservations = new HashMap<>();
  private long reserved;

  BaselineQuota(long seriesMax, InstantSource clock) {
    this.seriesMax = seriesMax;
    this.clock = clock;
  }

  /**
   * Returns the function with which a new rule reserves its series at each evaluation. If they do
   * not fit, it releases the rule's reservation and throws {@link IllegalStateException}.
   */
  IntConsumer forRule(Duration interval) {
    Object rule = new Object();
    return series ->
        reserve(rule, new Reservation(series, clock.instant().plus(interval.multipliedBy(3))));
  }

  private synchronized void reserve(Object rule, Reservation next) {
    Reservation previous = reservations.remove(rule);
    reserved -= previous == null ? 0 : previous.series;
    if (reserved + next.series > seriesMax) {
      expire();
    }
    if (reserved + next.series > seriesMax) {
      throw new IllegalStateException(
          "no room for the baselines of %d series: other anomaly rules have %d of the %d that fit in this server's heap; aggregate by fewer labels, delete a rule, or raise the heap"
              .formatted(next.series, reserved, seriesMax));
    }
    reservations.put(rule, next);
    reserved += next.series;
  }

  private void expire() {
    Instant now = clock.instant();
    reservations.values().removeIf(one -> one.expiry.isBefore(now));
    reserved = reservations.values().stream().mapToLong(Reservation::series).sum();
  }

  @Override
  public synchronized List<LimitUse> limitUses() {
    expire();
    return List.of(LIMIT.ofServer(reserved, seriesMax));
  }
}
