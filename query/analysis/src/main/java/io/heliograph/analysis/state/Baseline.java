package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;

import java.util.List;

/**
 * The healthy work of a subject, and the tests of whether other work is worse in one measure.
 *
 * <p>A ratio alone misleads: a large change in few requests can be chance, and a tiny change in
 * many is harmless. For example, if 2 % of the requests usually fail, one error in five {@link
 * #matters}, but only more such work {@link #proves} a fault. A ratio of 2.5 % never matters.
 * Immutable.
 *
 * @param work its period is the time that its steps stand for
 * @param threshold the duration above which a span is slow, for a measure of latency
 * @param usual the bad share of that work
 */
record Baseline(Measure measure, WorkKind kind, Requests work, long threshold, Share usual) {

  /** Older steps fade over this time, so that the baseline follows the time of day. */
  private static final long MEMORY = 120 * MINUTE;

  private static final int MEMORY_SAMPLES_MIN = 4 * Requests.ENOUGH;

  /** A series of only bad spans proves a fault if it is less likely than this. */
  private static final double SERIES_CHANCE_MAX = 5e-4;

  /** Such a series rules out the normal state if it is less likely than this. */
  private static final double DOUBT_CHANCE_MAX = 0.05;

  static Baseline none(Measure measure, WorkKind kind) {
    return new Baseline(measure, kind, Requests.none(0, 0), 0, Share.NONE);
  }

  /** Adds a healthy step that stands for so much time, and fades the older work. */
  Baseline plus(Requests step, long nanos) {
    double kept =
        Math.min(
            1,
            Math.max(
                MEMORY_SAMPLES_MIN / work.samples(),
                (double) (MEMORY - nanos) / (double) Math.max(1, work.nanos())));
    Requests sum = work.plus(kept, step, Math.round(kept * (double) work.nanos()) + nanos);
    long slow = measure.threshold(sum.durations());
    return new Baseline(measure, kind, sum, slow, measure.share(sum, slow));
  }

  /** Whether there is enough work to compare with. */
  boolean isEnough() {
    return kind.isBaseline(work);
  }

  /** The bad share of some steps. */
  Share share(List<Requests> steps) {
    Share sum = Share.NONE;
    for (Requests step : steps) {
      sum = sum.plus(measure.share(step, threshold));
    }
    return sum;
  }

  /** Whether a share is bad enough for a fault, however few spans it has. */
  boolean matters(Share share) {
    return isEnough() ? measure.matters(share.ratio(), usual.ratio()) : failsMostly(share);
  }

  private boolean failsMostly(Share share) {
    return measure == Measure.ERRORS && share.ratio() > Measure.MOST;
  }

  /** Whether a share is worse than the baseline by enough to matter, and not by chance. */
  boolean proves(Share share) {
    if (!matters(share)
        || Math.round(share.ratio() * share.samples()) < measure.badSamplesMin(kind)
        || (measure == Measure.TAIL
            && Math.min(share.samples(), work.samples()) < Requests.ENOUGH)) {
      return false;
    }
    return (failsMostly(share) && share.samples() >= Requests.FEW)
        || (isEnough() && share.deviance(usual) >= Share.DEVIANCE_MIN)
        || (share.samples() >= (kind == WorkKind.RUNS ? 3 : 5)
            && chance(share) < SERIES_CHANCE_MAX);
  }

  /**
   * The probability that the baseline yields so many spans that are all bad; 1 if some are good.
   */
  private double chance(Share share) {
    // A few durations say little about the next one, but an error is not expected until there is
    // one.
    double one = measure == Measure.ERRORS ? usual.ratio() : usual.ratioWith(1);
    return share.ratio() > 0.999 ? Math.pow(one, share.samples()) : 1;
  }

  /** Whether a series of only bad spans is too unlikely for the normal state. */
  boolean isDoubtful(Share series) {
    return matters(series) && chance(series) < DOUBT_CHANCE_MAX;
  }

  /** How many times per day work like the earlier steps looks as bad as the faulty ones. */
  double chancePerDay(List<Requests> earlier, List<Requests> faulty) {
    Share sum = share(faulty);
    if (!isEnough() || (failsMostly(sum) && sum.samples() >= Requests.FEW)) {
      return 0;
    }
    double rate = work.samples() / (double) work.nanos();
    if (measure == Measure.ERRORS || kind == WorkKind.RUNS) {
      return Chance.perDay(Math.min(chance(sum), Chance.probabilityOf(sum.deviance(usual))), rate);
    }
    double burst = Chance.burstSize(earlier);
    double deviance = bursts(faulty, burst, rate).deviance(usual.times(1 / burst));
    return Chance.perDay(Chance.probabilityOf(deviance), rate / burst);
  }

  /**
   * The bad share of the bursts in some steps. A loop repeats one operation, whose durations are
   * alike. The baseline may lack a rare loop, so nine requests where 0.2 are usual count as 1.2
   * bursts.
   */
  private Share bursts(List<Requests> steps, double burstSize, double samplesPerNano) {
    Share sum = Share.NONE;
    for (Requests step : steps) {
      double most = 1 + samplesPerNano * (double) step.nanos() / burstSize;
      double count = Math.clamp(step.samples() / burstSize, Math.min(1, step.samples()), most);
      sum = sum.plus(Share.of(count, count, measure.share(step, threshold).ratio()));
    }
    return sum;
  }
}
