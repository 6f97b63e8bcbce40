package io.heliograph.analysis.slo;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The latest minutes of an SLO, in which it has stopped burning its budget. The windows of an alert
 * include an outage long after its end, so they cannot show that.
 */
record CalmPeriod(Duration length, double burnRate) {

  private static final long STEP_MILLIS = Duration.ofMinutes(1).toMillis();
  private static final long REACH_MILLIS = Duration.ofHours(1).toMillis();

  /** Three standard deviations. */
  private static final double DEVIANCE_MIN = 9;

  /** Empty unless the events prove a recovery: a minute without bad events can be chance. */
  static Optional<CalmPeriod> before(long end, EventQueries queries, double budget) {
    EventTimeline timeline = EventTimeline.read(queries, end - REACH_MILLIS, end, STEP_MILLIS);
    IntFunction<Events> from = position -> timeline.between(position, timeline.lastPosition());
    int start = timeline.lastPosition();
    while (start > 0 && deviance(from.apply(start - 1), budget) < DEVIANCE_MIN) {
      start--;
    }
    Events calm = from.apply(start);
    long millis = end - timeline.time(start);
    double rate = calm.burnRate(budget);
    boolean isProven =
        start == 0
            ? rate <= 1
            : IntStream.range(0, start)
                .mapToObj(from)
                .anyMatch(longer -> deviance(calm, longer.bad() / longer.total()) < -DEVIANCE_MIN);
    return isProven && millis >= STEP_MILLIS
        ? Optional.of(new CalmPeriod(Duration.ofMillis(millis), rate))
        : Optional.empty();
  }

  /**
   * The Poisson deviance of the bad events from an expected fraction; negative if they are fewer.
   */
  private static double deviance(Events events, double fraction) {
    double expected = Math.max(0, events.total()) * fraction;
    double bad = events.bad();
    double half = (bad > 0 ? bad * Math.log(bad / expected) : 0) - (bad - expected);
    return Math.copySign(2 * half, bad - expected);
  }
}
