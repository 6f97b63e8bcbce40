package io.heliograph.bench.detection;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Operation.Role;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.Closure;
import io.heliograph.detection.calendar.LocalStep;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Generates the traffic of a firm that trades from 09:30 to 16:00 in New York: 50 calls per second
 * at noon and three times as many at the open and the close, with a median of 0.2 ms.
 */
final class TradingFirm {

  static final ZoneId ZONE = ZoneId.of("America/New_York");

  private static final double MEDIAN_LOG_MILLIS = Math.log(0.2);
  private static final double DEVIATION = 0.4;
  private static final double ERROR_RATIO = 0.0005;
  private static final double OPEN_HOUR = 9.5;
  private static final double CLOSE_HOUR = 16;

  private final BusinessCalendar market;
  private final double idlePerSecond;
  private final boolean hasFeatures;
  private final Distributions random;
  private final DurationSamples durations;
  private double dayFactor = 1;

  /**
   * A fraction of the calls that is slower by a factor.
   *
   * @param instances the number of instances that are reported; the first has all the slow calls
   */
  record Slowdown(double share, double factor, int instances) {

    Slowdown healthy() {
      return new Slowdown(share, 1, instances);
    }
  }

  /**
   * @param market the days on which the market is really closed
   * @param idlePerSecond the calls outside trading hours
   * @param hasFeatures false for only the three columns of released feature files
   */
  TradingFirm(BusinessCalendar market, double idlePerSecond, boolean hasFeatures, long seed) {
    this.market = market;
    this.idlePerSecond = idlePerSecond;
    this.hasFeatures = hasFeatures;
    random = new Distributions(seed);
    durations = new DurationSamples(random);
  }

  static long unixSeconds(LocalDate date, int secondOfDay) {
    return date.atStartOfDay().plusSeconds(secondOfDay).atZone(ZONE).toEpochSecond();
  }

  /** The expected calls of a service in a step. Call it once per step, in order. */
  double calls(LocalDate date, long unixSeconds) {
    LocalStep time = market.step(unixSeconds);
    if (time.secondOfDay() == 0) {
      dayFactor = Math.exp(0.1 * random.normal());
    }
    double hour = time.secondOfDay() / 3_600.0;
    double close = time.isSpecialDay() ? closingHour(date) : CLOSE_HOUR;
    if (time.isWeekend() || hour < OPEN_HOUR || hour >= close) {
      return idlePerSecond * Step.SECONDS;
    }
    double shape = 1 + 2 * Math.exp(-3 * (hour - OPEN_HOUR)) + 2 * Math.exp(-3 * (close - hour));
    return 50 * Step.SECONDS * shape * dayFactor * Math.exp(0.1 * random.normal());
  }

  private double closingHour(LocalDate date) {
    return market.closures().stream()
            .filter(closure -> closure.date().equals(date))
            .mapToInt(Closure::fromMinute)
            .min()
            .orElseThrow()
        / 60.0;
  }

  /** The counts of a service; none if it has no calls. */
  List<Step.Counts> counts(String service, double expectedCalls, Slowdown slowdown) {
    int calls = random.poisson(expectedCalls);
    if (calls == 0) {
      return List.of();
    }
    double median = MEDIAN_LOG_MILLIS + 0.01 * random.normal();
    int slow = random.binomial(calls, slowdown.share());
    List<Step.Counts> parts = new ArrayList<>();
    parts.add(part(service, 0, slow, median + Math.log(slowdown.factor())));
    int remainingCalls = calls - slow;
    for (int others = Math.max(1, slowdown.instances() - 1); others > 0; others--) {
      int instanceCalls = random.binomial(remainingCalls, 1.0 / others);
      parts.add(part(service, others, instanceCalls, median));
      remainingCalls -= instanceCalls;
    }
    Step.Counts total =
        parts.stream()
            .reduce(
                new Step.Counts(new Operation(service, "order", ""), 0, 0, 0, durations.take()),
                Step.Counts::plus);
    if (!hasFeatures || slowdown.instances() == 0) {
      return List.of(total);
    }
    parts.add(total);
    return Collections.unmodifiableList(parts);
  }

  private Step.Counts part(String service, int instance, int calls, double median) {
    if (hasFeatures) {
      durations.add(calls, median, DEVIATION);
    }
    return new Step.Counts(
        Role.INSTANCE.of(service, "host-" + instance),
        calls,
        random.binomial(calls, ERROR_RATIO),
        calls * median + DEVIATION * Math.sqrt(calls) * random.normal());
  }
}
