package io.heliograph.alertingruntime.rules;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.process.StateMemory;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.IntUnaryOperator;

/**
 * Limits the series for which the anomaly rules of all tenants keep baselines.
 *
 * <p>Any tenant may use all free room. In a full pool, a tenant takes room from the largest one,
 * whose newest rules shrink at their next evaluation. With room for 900 series, all used by a,
 * tenant b can still grow to 450. A running rule that cannot grow keeps what it has.
 *
 * <p>A rule that is deleted or replaced is not closed; it just stops evaluating. So each evaluation
 * renews the rule's reservation, which expires after three intervals. Thread-safe.
 */
final class BaselineQuota implements LimitSource {

  private static final Limit LIMIT =
      new Limit(
          "anomaly_rule_series",
          "Series of all anomaly rules",
          "A new rule that does not fit fails, and a running one skips its new series. Aggregate by fewer labels, or raise the heap.");

  /** The room of one rule. Guarded by the quota. */
  private static final class Reservation {
    final String tenant;
    int series;
    Instant expiry = Instant.MIN;

    Reservation(String tenant) {
      this.tenant = tenant;
    }
  }

  private final long seriesMax;
  private final StateMemory memory;
  private final InstantSource clock;

  /** Oldest first. */
  private final SequencedSet<Reservation> reservations = new LinkedHashSet<>();

  BaselineQuota(long seriesMax, StateMemory memory, InstantSource clock) {
    this.memory = memory;
    this.seriesMax = seriesMax;
    this.clock = clock;
  }

  /**
   * Returns the function with which a new rule reserves its series at each evaluation. It returns
   * how many of them fit. A rule without a reservation needs room for all of them; otherwise the
   * function throws {@link IllegalStateException}.
   */
  IntUnaryOperator forRule(String tenant, Duration interval) {
    Reservation rule = new Reservation(tenant);
    return series -> reserve(rule, series, clock.instant().plus(interval.multipliedBy(3)));
  }

  private synchronized int reserve(Reservation rule, int wanted, Instant expiry) {
    rule.expiry = expiry;
    long reserved = expire();
    long fitting = fitting(reserved);
    int granted = (int) Math.min(wanted, rule.series + fitting - reserved);
    Multiset<String> taken = takeable(rule.tenant, granted - rule.series, wanted - granted);
    granted += taken.size();
    if (granted < wanted && rule.series == 0) {
      throw new IllegalStateException(
          "no room for the baselines of %d series: other anomaly rules have %d of the %d that fit in this server's heap; aggregate by fewer labels, delete a rule, or raise the heap"
              .formatted(wanted, reserved, fitting));
    }
    for (Reservation other : reservations.reversed()) {
      other.series -= Math.min(other.series, taken.remove(other.tenant, other.series));
    }
    rule.series = granted;
    reservations.add(rule);
    var _ = expire();
    return granted;
  }

  /** Alerts and documents can leave less room than the limit. */
  private long fitting(long reserved) {
    return Math.min(seriesMax, reserved + memory.roomBytes() / AnomalousValues.MODEL_BYTES);
  }

  /** Releases the memory, once all rules have stopped. */
  synchronized void release() {
    reservations.clear();
    memory.use(0);
  }

  /** The series that each larger tenant must give to one that has just added some free room. */
  private Multiset<String> takeable(String tenant, int added, int missing) {
    Multiset<String> taken = HashMultiset.create();
    Multiset<String> sizes = LinkedHashMultiset.create();
    reservations.forEach(one -> sizes.add(one.tenant, one.series));
    int own = sizes.setCount(tenant, 0) + added;
    while (taken.size() < missing && !sizes.isEmpty()) {
      String largest = Collections.max(sizes.elementSet(), Comparator.comparingInt(sizes::count));
      // With a difference of one, two tenants would take the same room from each other forever.
      if (sizes.count(largest) <= own + taken.size() + 1) {
        break;
      }
      sizes.remove(largest);
      taken.add(largest);
    }
    return taken;
  }

  /** Frees the room of stopped rules, and returns the number of series that are still reserved. */
  private long expire() {
    Instant now = clock.instant();
    reservations.stream().filter(one -> one.expiry.isBefore(now)).forEach(one -> one.series = 0);
    reservations.removeIf(one -> one.series == 0);
    long reserved = reservations.stream().mapToLong(one -> one.series).sum();
    memory.use(reserved * AnomalousValues.MODEL_BYTES);
    return reserved;
  }

  @Override
  public synchronized List<LimitUse> limitUses() {
    return List.of(LIMIT.ofServer(expire(), seriesMax));
  }
}
