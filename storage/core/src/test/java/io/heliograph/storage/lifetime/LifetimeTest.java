package io.heliograph.storage.lifetime;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableTable;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RulePeriods;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The retention is 7 days, and unlimited for the tenant "forever". */
class LifetimeTest {

  private static final long NOW = ofDays(1_000).toNanos();

  private static Lifetime lifetime(RulePeriods rules, Duration extension) {
    Retention configured = new Retention(ofDays(7), 0, Map.of("forever", ZERO), Map.of());
    return new Lifetime("logs", configured, rules, _ -> extension);
  }

  /** A rule of the tenant "audit". */
  private static RulePeriods rule(Duration period, long readUnixNanos) {
    return new RulePeriods(
        readUnixNanos,
        ImmutableTable.of(
            "logs", "audit", new RulePeriods.Period(period, period, period, List.of())));
  }

  private static void assertKeptFor(Duration period, Lifetime lifetime, String tenant) {
    long oldestKept = NOW - period.toNanos();
    assertThat(lifetime.isExpired(tenant, oldestKept, NOW)).isFalse();
    assertThat(lifetime.isExpired(tenant, oldestKept - 1, NOW)).isTrue();
  }

  @Test
  void data_expiresAfterTheLongestOfRetention_rule_andExtension() {
    assertKeptFor(ofDays(7), lifetime(rule(ofDays(1), NOW), ofDays(2)), "audit");
    assertKeptFor(ofDays(90), lifetime(rule(ofDays(90), NOW), ofDays(30)), "audit");
    assertKeptFor(ofDays(90), lifetime(rule(ofDays(30), NOW), ofDays(90)), "audit");
    assertKeptFor(ofDays(7), lifetime(rule(ofDays(90), NOW), ZERO), "plain");
  }

  @Test
  void data_agesOnlyUntilTheRulesWereLastRead() {
    long readUnixNanos = NOW - ofDays(2).toNanos();

    assertKeptFor(ofDays(9), lifetime(rule(ofDays(1), readUnixNanos), ZERO), "plain");
  }

  @Test
  void nothingExpires_beforeTheRulesAreRead_orWithoutARetention() {
    assertThat(lifetime(RulePeriods.UNKNOWN, ZERO).isExpired("plain", Long.MIN_VALUE, NOW))
        .isFalse();
    assertThat(lifetime(RulePeriods.NONE, ZERO).isExpired("forever", 0, NOW)).isFalse();
  }

  @Test
  void rule_keepsItems_ifItsPeriodIsAtLeastTheRetention() {
    assertThat(lifetime(rule(ofDays(7), NOW), ZERO).isKeptByRule("audit")).isTrue();
    assertThat(lifetime(rule(ofDays(6), NOW), ZERO).isKeptByRule("audit")).isFalse();
  }
}
