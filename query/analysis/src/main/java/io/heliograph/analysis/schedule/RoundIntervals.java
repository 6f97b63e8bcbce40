package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.MINUTE;

import java.util.List;

/**
 * Finds runs at an interval that a cron expression can state.
 *
 * <p>Among thousands of rare operations, some look regular by chance. So this class adds up the
 * <i>evidence</i> of consecutive runs: the negative logarithm of the probability that random
 * arrivals fit as well. Exactly one run in an hour has the probability 1/e, and adds 1. If it is
 * also in the right five minutes, it adds 3. An hourly job is thus recognized after 6 to 15 runs.
 */
final class RoundIntervals {

  /** About one in a million. */
  static final double EVIDENCE_MIN = 14;

  private static final int[] MINUTES = {5, 10, 15, 20, 30, 60, 120, 180, 240, 360, 480, 720};
  private static final int PERIODS_MAX = 80;

  /** So many retries or manual runs do not end a schedule. */
  private static final int EXTRA_RUNS_MAX = 5;

  private RoundIntervals() {}

  static boolean occurIn(Activity activity) {
    return find(activity, PERIODS_MAX) > 0;
  }

  /** The interval of the latest runs in nanoseconds; 0 if they have none. */
  static long current(Activity activity) {
    return find(activity, EXTRA_RUNS_MAX);
  }

  private static long find(Activity activity, int skippedMax) {
    List<Period> periods = activity.latest(PERIODS_MAX).periods();
    for (int last = periods.size() - 1;
        last >= Math.max(1, periods.size() - 1 - skippedMax);
        last--) {
      for (int minutes : MINUTES) {
        if (fits(periods, last, minutes * MINUTE)) {
          return minutes * MINUTE;
        }
      }
    }
    return 0;
  }

  /** Walks back, and narrows the times at which the last run can have started. */
  private static boolean fits(List<Period> periods, int last, long interval) {
    long earliest = Long.MIN_VALUE;
    long latest = Long.MAX_VALUE;
    long runs = 0;
    int narrow = 0;
    double evidence = 0;
    for (int i = last; i >= 0 && evidence < EVIDENCE_MIN; i--) {
      Period one = periods.get(i);
      if (one.count() > one.nanos() / interval + 1) {
        return false;
      }
      latest = Math.min(latest, one.end() + runs * interval);
      runs += one.count();
      earliest = Math.max(earliest, one.start() + (runs - 1) * interval);
      long jitter = one.nanos() < interval ? interval / 20 : 0;
      if (earliest >= latest + jitter) {
        return false;
      }
      // Any of the runs can be the earliest, so n of them fit n times as often.
      if (jitter > 0 && ++narrow > 1) {
        evidence -= Math.log(narrow / (narrow - 1.0));
      }
      evidence +=
          i == last ? 0 : 1 + Math.log(Math.max(1, (double) interval / (one.nanos() + jitter)));
    }
    return evidence >= EVIDENCE_MIN;
  }
}
