package io.heliograph.storage;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableTable;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The effect of all tenants' retention rules on whole partitions and blocks. Immutable.
 *
 * @param readUnixNanos all rules that were saved before this trusted time are included
 * @param periods by signal and tenant, for those that rules affect
 */
public record RulePeriods(long readUnixNanos, ImmutableTable<String, String, Period> periods) {

  /** The state of a server that has not read the rules since it started. */
  public static final RulePeriods UNKNOWN = new RulePeriods(0, ImmutableTable.of());

  /** For stores that never have rules. */
  public static final RulePeriods NONE = new RulePeriods(Long.MAX_VALUE, ImmutableTable.of());

  /**
   * @param expiry data must not expire before this age
   * @param longestRule the longest period of a rule or a kept trace; zero without any
   * @param shortestKept thinning at this age or above removes items that a rule keeps
   * @param thinningAges the ages at which thinning removes items, ascending
   */
  public record Period(
      Duration expiry, Duration longestRule, Duration shortestKept, List<Duration> thinningAges) {
    public static final Period NONE =
        new Period(Duration.ZERO, Duration.ZERO, Duration.ZERO, List.of());
  }

  public boolean isKnown() {
    return readUnixNanos > 0;
  }

  public Period of(String signal, String tenant) {
    return Objects.requireNonNullElse(periods.get(signal, tenant), Period.NONE);
  }

  /** The longest expiry of any tenant. */
  public Duration longest(String signal) {
    return periods.row(signal).values().stream()
        .map(Period::expiry)
        .reduce(Duration.ZERO, Comparators::max);
  }

  public void encode(ByteOutput out) {
    out.u64(readUnixNanos);
    out.varint(periods.size());
    for (var cell : periods.cellSet()) {
      Period period = cell.getValue();
      out.string(cell.getRowKey());
      out.string(cell.getColumnKey());
      out.varint(period.expiry.toNanos());
      out.varint(period.longestRule.toNanos());
      out.varint(period.shortestKept.toNanos());
      out.list(period.thinningAges, age -> out.varint(age.toNanos()));
    }
  }

  public static RulePeriods decode(ByteInput in) {
    long readUnixNanos = in.u64();
    Supplier<Duration> duration = () -> Duration.ofNanos(in.varint());
    ImmutableTable.Builder<String, String, Period> periods = ImmutableTable.builder();
    for (int left = in.count(); left > 0; left--) {
      periods.put(
          in.string(),
          in.string(),
          new Period(
              duration.get(),
              duration.get(),
              duration.get(),
              Stream.generate(duration).limit(in.count()).toList()));
    }
    return new RulePeriods(readUnixNanos, periods.buildOrThrow());
  }
}
