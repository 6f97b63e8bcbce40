package io.heliograph.analysis.state;

import java.util.List;

/**
 * Estimates how many times per day healthy work looks abnormal by chance.
 *
 * <p>A probability alone does not say that. A state is tested all day, its baseline is only an
 * estimate, and its requests are not independent: a caller's loop sends several at once.
 *
 * <p>Example: a service had 120 requests in four hours, and none in the 40 min since. For
 * independent requests, that has a probability of 1 in 100 million. But they came in 24 bursts, so
 * it is 1 in 30. Each of a day's 144 bursts can be followed by such a pause, which makes 4.8 per
 * day.
 */
final class Chance {

  /** A state that chance gives more often than once in 100 days is not shown. */
  static final double SHOWN_MAX = 0.01;

  /** Tests within five minutes share most of their work, so they count as one. */
  private static final double TESTS_PER_DAY_MAX = 288;

  /** Counts that vary more show a changing load, and no larger bursts. */
  private static final double BURST_MAX = 10;

  /** Older work can have another rate. */
  private static final long RATE_NANOS = 4 * Timeline.HOUR;

  private static final int RATE_STEPS = 40;

  /** A history this short needs all its steps for a variance. */
  private static final int SHORT_STEPS_MAX = 5;

  private Chance() {}

  /**
   * The chance of the pause after some steps, for bursts that arrive at random with an unknown
   * rate.
   */
  static double ofSilence(List<Requests> steps, long end) {
    if (steps.isEmpty()) {
      return 0;
    }
    List<Requests> latest = latest(steps);
    double bursts = samples(latest) / burstSize(steps);
    double nanos = nanos(latest);
    double evidence = bursts * Math.log1p((double) (end - steps.getLast().end()) / nanos);
    // The burst size is an estimate too, so the tail is that of Student's distribution.
    double probability = Math.pow(1 + 2 * evidence / RATE_STEPS, -RATE_STEPS / 2.0);
    return perDay(probability, bursts / nanos);
  }

  /** The probability of a rise with this G statistic: a bound on the normal distribution's tail. */
  static double probabilityOf(double deviance) {
    return Math.exp(-deviance / 2) / Math.sqrt(4 + 2 * Math.PI * Math.max(0, deviance));
  }

  /** Only new work gives a new test, so an hourly job has 24 per day. */
  static double perDay(double probability, double burstsPerNano) {
    return probability * Math.min(TESTS_PER_DAY_MAX, burstsPerNano * Timeline.DAY);
  }

  /**
   * The requests that arrive together: the variance of the latest counts, divided by their mean.
   * The first and the last step are omitted, because the work may have begun or ended within them.
   */
  static double burstSize(List<Requests> steps) {
    if (steps.isEmpty()) {
      return 1;
    }
    int omitted = steps.size() > SHORT_STEPS_MAX ? 1 : 0;
    List<Requests> latest = latest(steps.subList(omitted, steps.size() - omitted));
    double rate = samples(latest) / nanos(latest);
    double squares = 0;
    long end = latest.getFirst().start();
    for (Requests step : latest) {
      double expected = rate * (double) step.nanos();
      double emptySteps = (double) (step.start() - end) / (double) step.nanos();
      squares += Math.pow(step.samples() - expected, 2) + emptySteps * expected * expected;
      end = step.end();
    }
    return Math.clamp(squares / samples(latest), 1, BURST_MAX);
  }

  /** The steps that give the current rate. */
  private static List<Requests> latest(List<Requests> steps) {
    int first = WorkSteps.latest(steps, Requests.FEW);
    while (first > Math.max(0, steps.size() - RATE_STEPS)
        && steps.get(first - 1).end() > steps.getLast().end() - RATE_NANOS) {
      first--;
    }
    return steps.subList(first, steps.size());
  }

  private static double samples(List<Requests> steps) {
    return steps.stream().mapToDouble(Requests::samples).sum();
  }

  private static double nanos(List<Requests> steps) {
    return (double) (steps.getLast().end() - steps.getFirst().start());
  }
}
