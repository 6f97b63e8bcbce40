package io.heliograph.analysis.state;

import io.heliograph.analysis.schedule.Activity;
import io.heliograph.analysis.schedule.Period;
import io.heliograph.tracestore.red.DurationBuckets;
import java.util.List;

/** Converts between steps, in which spans ended, and periods, in which they started. */
final class StepPeriods {

  private StepPeriods() {}

  static Activity activity(List<Requests> steps, long now) {
    return Activity.of(steps.stream().filter(one -> one.count() > 0).map(one -> period(one, now)));
  }

  /**
   * Reverses {@link Timeline#completed}, which has moved a long span from the middle of the step of
   * its start. A run of 40 min that ended between 10:42 and 10:43 started between 09:57 and 10:08.
   */
  private static Period period(Requests step, long now) {
    long duration = step.median();
    long width = Math.max(step.nanos(), Timeline.widthAt(step.start() - duration, now));
    long shift = 2 * duration > width ? duration : 0;
    long error = shift == 0 ? 0 : width / 2 + duration / 20;
    long count = Math.max(1, Math.round(step.samples()));
    return new Period(
        step.start() - shift - error,
        step.end() - shift + error,
        count,
        Math.round(count * step.errors().ratio()),
        duration);
  }

  /** The end of a period's {@link #step}. */
  static long end(Period period) {
    return period.end() + (2 * period.durationNanos() > Timeline.HOUR ? period.durationNanos() : 0);
  }

  static Requests step(Period period) {
    double count = (double) period.count();
    long shift = end(period) - period.end();
    return new Requests(
        period.start() + shift,
        period.end() + shift,
        Share.of(count, count, period.errors() / count),
        new Durations(
            DurationBuckets.of(Math.max(1, period.durationNanos())), new double[] {count}, 0));
  }
}
