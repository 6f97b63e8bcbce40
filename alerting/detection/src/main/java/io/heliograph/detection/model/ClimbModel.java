package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;
import java.util.List;

/**
 * Detects a resource that climbs steadily towards its limit, such as leaking memory. Values are
 * fractions of the limit. Trends of 24 minutes, two hours and twelve hours cover fast and slow
 * leaks.
 */
final class ClimbModel extends SignalModel {

  /** A climb is reported from this level on. */
  private static final double HIGH = 0.75;

  /** A trend is extrapolated for at most this multiple of its own length. */
  private static final double HORIZON = 2;

  /** The score of a climb that reaches the limit at the horizon; a closer limit scores more. */
  private static final double AT_HORIZON = 7;

  private static final double DEVIATIONS_MAX = 40;

  /** A fall by this much ends a climb. */
  private static final double FALL = 0.1;

  /** A peak below this level that was followed by a fall is harmless, such as a daily one. */
  private static final double HARMLESS_MAX = 0.9;

  /** A climb must exceed the harmless peak by this much. */
  private static final double MARGIN = 0.03;

  private static final long HARMLESS_SECONDS = 14 * 86_400;

  /** Without a value for this long, the process has ended. */
  private static final long STALE_SECONDS = 600;

  private final List<Trend> trends = List.of(new Trend(120), new Trend(600), new Trend(3_600));

  private double share;
  private long shareUnixSeconds;

  /** The highest value since the last fall. */
  private double peak;

  private double harmlessPeak;
  private long harmlessUnixSeconds;

  /** The first and latest value of the latest climb, and the time left until the limit. */
  private double from;

  private double to;
  private double secondsLeft;

  @Override
  public DetectionSignal signal() {
    return DetectionSignal.CLIMB;
  }

  void measure(long unixSeconds, double newShare) {
    share = newShare;
    shareUnixSeconds = unixSeconds;
    peak = Math.max(peak, share);
    boolean hasFallen = share < peak - FALL;
    if (unixSeconds - harmlessUnixSeconds > HARMLESS_SECONDS) {
      harmlessPeak = 0;
    }
    if (hasFallen && peak < HARMLESS_MAX && peak > harmlessPeak - MARGIN) {
      harmlessPeak = Math.max(harmlessPeak, peak);
      harmlessUnixSeconds = unixSeconds;
    }
    peak = hasFallen ? share : peak;
    trends.forEach(trend -> trend.add(unixSeconds, share));
    score();
  }

  private void score() {
    // An ongoing climb continues under weaker conditions, so that its incident does not flap.
    boolean isOngoing = deviations > 0;
    deviations = 0;
    if (share < Math.max(HIGH, harmlessPeak + MARGIN) - (isOngoing ? FALL : 0)) {
      return;
    }
    for (Trend trend : trends) {
      double secondsToLimit = Math.max(0, 1 - share) / trend.steadyRise();
      double urgency = HORIZON * trend.seconds() / Math.max(1, secondsToLimit);
      double score = Math.clamp(AT_HORIZON * urgency, AT_HORIZON, DEVIATIONS_MAX);
      if (urgency >= (isOngoing ? 0.5 : 1) && score > deviations) {
        deviations = score;
        from = trend.first();
        to = share;
        secondsLeft = secondsToLimit;
      }
    }
  }

  /** Its observations count the steps in which the resource was climbing. */
  void step(long unixSeconds) {
    if (unixSeconds - shareUnixSeconds > STALE_SECONDS) {
      deviations = 0;
    }
    boolean isClimbing = deviations > 0;
    observe(new Observation(1, 0, isClimbing ? 1 : 0, 0), isClimbing ? 3 : -3);
  }

  /** The score has no memory. */
  @Override
  public void resetScore() {}

  @Override
  void resetBaseline() {
    trends.forEach(Trend::clear);
    deviations = 0;
  }

  @Override
  public boolean exceedsStartupEffects() {
    return true;
  }

  @Override
  double exposure(Observation values) {
    return (double) values.steps();
  }

  @Override
  double smallestExcess(Observation anomaly) {
    return 0.5;
  }

  @Override
  double spread(Observation values, double excess) {
    return 0.1;
  }

  @Override
  Reading reading(Observation values, double thresholdDeviations) {
    return new Reading(to, from, from, HIGH, secondsLeft);
  }

  void transfer(State state) {
    trends.forEach(trend -> trend.transfer(state));
    share = state.of(share);
    shareUnixSeconds = state.of(shareUnixSeconds);
    peak = state.of(peak);
    harmlessPeak = state.of(harmlessPeak);
    harmlessUnixSeconds = state.of(harmlessUnixSeconds);
    from = state.of(from);
    to = state.of(to);
    secondsLeft = state.of(secondsLeft);
    deviations = state.of(deviations);
    episode().transfer(state);
  }
}
