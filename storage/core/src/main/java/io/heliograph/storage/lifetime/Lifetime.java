package io.heliograph.storage.lifetime;

import com.google.common.collect.Comparators;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.RulePeriods;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * How long one store keeps each tenant's data: for the longest of the configured retention, the
 * periods of the rules, and the extension that the store has recorded.
 *
 * <p>A server learns of a new rule with a delay, and must not drop the data that the rule was saved
 * to keep. So nothing expires before the rules have been read, and data ages only up to the time of
 * the last read.
 *
 * <p>Example: the retention is 7 days, and a partition reaches that age at 12:00. The server last
 * read the rules at 11:00, so it still has the partition at 12:30. It then reads them again, and
 * finds a rule of 90 days that was saved at 11:30. The partition now expires after 90 days. Without
 * that rule, it would have expired at 12:30.
 *
 * <p>Immutable.
 *
 * @param extensions by tenant; they protect data even if the documents of its rules are lost
 */
public record Lifetime(
    String signal, Retention configured, RulePeriods rules, Function<String, Duration> extensions) {

  private static final Duration FOREVER = Duration.ofNanos(Long.MAX_VALUE);

  /**
   * Whether data has expired. Time counts only until the rules were last read, because a rule that
   * was saved later may keep the data.
   */
  public boolean isExpired(String tenant, long newestUnixNanos, long nowUnixNanos) {
    return rules.isKnown()
        && newestUnixNanos
            < RetentionGuard.limit(nowUnixNanos, rules.readUnixNanos()) - expiry(tenant).toNanos();
  }

  /** A copy with other limits, such as those of {@link LoweredLimits#enforced}. */
  public Lifetime with(Retention limits) {
    return new Lifetime(signal, limits, rules, extensions);
  }

  /** The period of the items that no rule matches. */
  Duration retention(String tenant) {
    Duration age = configured.ageOf(tenant);
    return age.isZero() ? FOREVER : age;
  }

  /** The longest period of any item. */
  Duration expiry(String tenant) {
    return Comparators.max(
        retention(tenant),
        Comparators.max(rules.of(signal, tenant).expiry(), extensions.apply(tenant)));
  }

  /** Whether a rule may keep some items for at least the tenant's retention. */
  boolean isKeptByRule(String tenant) {
    return !rules.isKnown()
        || rules.of(signal, tenant).longestRule().compareTo(retention(tenant)) >= 0;
  }

  /** Whether thinning at an age removes items that a rule keeps. */
  boolean thinsKept(String tenant, Duration age) {
    return age.isPositive() && age.compareTo(rules.of(signal, tenant).shortestKept()) >= 0;
  }

  /** The first thinning age above another. */
  Optional<Duration> thinningAfter(String tenant, long ageNanos) {
    return rules.of(signal, tenant).thinningAges().stream()
        .filter(age -> age.toNanos() > ageNanos)
        .findFirst();
  }
}
