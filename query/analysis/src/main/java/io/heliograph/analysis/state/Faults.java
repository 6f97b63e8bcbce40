package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.RequestHistory.MINUTE;

import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * Divides the steps of a history into the faults of one measure and the baseline.
 *
 * <p>No fixed window suits all rates: a minute holds 6,000 requests of one service and none of
 * another. And a baseline of all earlier steps would absorb a lasting fault. The steps are
 * therefore taken in order. One that looks bad stays <i>pending</i>, until the pending steps
 * together prove a fault or no longer look bad; only then do they join the baseline. A fault lasts
 * until the steps after it prove that they are better.
 *
 * <p>For example, a service has three requests a minute, and 700 without an error. Then a fifth
 * fail. The first two errors stay pending, and the third starts a fault at the first. One good
 * minute proves nothing, because half of the minutes of such a fault are good. 36 good requests in
 * a row end it, at its last error. Immutable after construction.
 */
final class Faults {

  /** The steps from {@code first} to {@code last}, inclusive. */
  record Fault(int first, int last) {}

  /** Older steps fade over this time, so that the baseline follows the time of day. */
  private static final long MEMORY = 120 * MINUTE;

  private static final int MEMORY_SAMPLES_MIN = 4 * Requests.ENOUGH;

  /** A series of only bad spans proves a fault if it is less likely than this. */
  private static final double SERIES_CHANCE_MAX = 5e-4;

  /** Such a series rules out the normal state if it is less likely than this. */
  private static final double DOUBT_CHANCE_MAX = 0.05;

  private final Measure measure;
  private final WorkKind kind;
  private final List<Requests> steps;
  private final int window;
  private final BitSet excluded;
  private final List<Fault> all = new ArrayList<>();

  /** Its period is the time that its steps stand for. */
  private Requests baseline = Requests.none(0, 0);

  private long threshold;
  private Share usual = Share.NONE;
  private int pending;

  /** The bad share of the fault that is open, or none. */
  private Share level = Share.NONE;

  private Faults(
      Measure measure, WorkKind kind, List<Requests> steps, int window, BitSet excluded) {
    this.measure = measure;
    this.kind = kind;
    this.steps = steps;
    this.window = window;
    this.excluded = excluded;
    for (int step = 0; step < steps.size(); step++) {
      if (!isOpen()) {
        search(step);
      } else if (!continues(step)) {
        step = pending - 1;
      }
    }
  }

  /**
   * @param window the first step that is too recent for the baseline
   * @param excluded the steps that have faults of other measures
   */
  static Faults find(
      Measure measure, WorkKind kind, List<Requests> steps, int window, BitSet excluded) {
    Faults found = new Faults(measure, kind, steps, window, excluded);
    // The first steps may have been faulty themselves, and then have hidden later faults.
    BitSet more = (BitSet) excluded.clone();
    for (int step = 0; step < window && found.proves(found.share(step, step)); step++) {
      more.set(step);
    }
    return more.equals(excluded) ? found : new Faults(measure, kind, steps, window, more);
  }

  /** Starts the most significant fault that ends with a step, or else extends the baseline. */
  private void search(int last) {
    int first = -1;
    Share sum = Share.NONE;
    for (int step = last; step >= pending && matters(share(last, last)); step--) {
      sum = sum.plus(share(step, step));
      if (proves(sum) && (first < 0 || sum.deviance(usual) >= level.deviance(usual))) {
        first = step;
        level = sum;
      }
    }
    if (first >= 0) {
      // The fault may have begun within the step before, which would then raise the threshold.
      boolean isMixed = first > pending && share(first - 1, first - 1).ratio() > usual.ratio();
      while (pending < Math.min(isMixed ? first - 1 : first, window)) {
        keep();
      }
      boolean isResumed = !all.isEmpty() && all.getLast().last == first - 1;
      all.add(new Fault(isResumed ? all.removeLast().first : first, last));
    }
    while (first < 0 && pending < Math.min(last, window) && !isSuspect(last)) {
      keep();
    }
  }

  /** Pending steps that outweigh the baseline and prove nothing show that it was too small. */
  private boolean isSuspect(int last) {
    if (!matters(share(pending, pending))) {
      return false;
    }
    Share sum = share(pending, last);
    return matters(sum) && sum.samples() <= Math.max(Requests.FEW, baseline.samples());
  }

  /** Extends or closes the open fault, and returns whether it is still open. */
  private boolean continues(int step) {
    Fault open = all.getLast();
    Share since = share(open.last + 1, step);
    if (matters(since) && 2 * since.ratio() >= usual.ratio() + level.ratio()) {
      all.set(all.size() - 1, new Fault(open.first, step));
      level = level.plus(since);
    } else if (since.ratio() < level.ratio()
        && since.deviance(level.ratioWith(0.1)) >= Share.DEVIANCE_MIN) {
      level = Share.NONE;
      pending = open.last + 1;
    }
    return isOpen();
  }

  /** Moves the first pending step into the baseline. */
  private void keep() {
    int index = pending++;
    Requests step = steps.get(index);
    if (!excluded.get(index)) {
      // Rare work also stands for the pause before it.
      long nanos =
          index > 0 && step.samples() < Requests.FEW
              ? step.end() - steps.get(index - 1).end()
              : step.nanos();
      double kept =
          Math.min(
              1,
              Math.max(
                  MEMORY_SAMPLES_MIN / baseline.samples(),
                  (double) (MEMORY - nanos) / (double) Math.max(1, baseline.nanos())));
      long total = Math.round(kept * (double) baseline.nanos()) + nanos;
      baseline = baseline.plus(kept, step, total);
      threshold = measure.threshold(baseline.durations());
      usual = measure.share(baseline, threshold);
    }
  }

  /** The bad share of the steps from {@code first} to {@code last}, inclusive. */
  Share share(int first, int last) {
    Share sum = Share.NONE;
    for (Requests step : steps.subList(first, last + 1)) {
      sum = sum.plus(measure.share(step, threshold));
    }
    return sum;
  }

  private boolean matters(Share share) {
    return hasBaseline() ? measure.matters(share.ratio(), usual.ratio()) : failsMostly(share);
  }

  private boolean failsMostly(Share share) {
    return measure == Measure.ERRORS && share.ratio() > Measure.MOST;
  }

  /** Whether a share is worse than the baseline by enough to matter, and not by chance. */
  boolean proves(Share share) {
    if (!matters(share)
        || Math.round(share.ratio() * share.samples()) < measure.badSamplesMin(kind)
        || (measure == Measure.TAIL
            && Math.min(share.samples(), baseline.samples()) < Requests.ENOUGH)) {
      return false;
    }
    return (failsMostly(share) && share.samples() >= Requests.FEW)
        || (hasBaseline() && share.deviance(usual) >= Share.DEVIANCE_MIN)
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

  /** How many times per day healthy work looks as bad as the open fault; see {@link Chance}. */
  double chancePerDay() {
    int first = open().orElseThrow().first;
    Share sum = share(first, steps.size() - 1);
    if (!hasBaseline() || (failsMostly(sum) && sum.samples() >= Requests.FEW)) {
      return 0;
    }
    double rate = baseline.samples() / (double) baseline.nanos();
    if (measure == Measure.ERRORS || kind == WorkKind.RUNS) {
      return Chance.perDay(Math.min(chance(sum), Chance.probabilityOf(sum.deviance(usual))), rate);
    }
    double burst = Chance.burstSize(steps.subList(0, first));
    double deviance = bursts(first, burst, rate).deviance(usual.times(1 / burst));
    return Chance.perDay(Chance.probabilityOf(deviance), rate / burst);
  }

  /**
   * The bad share of the bursts since a step. A loop repeats one operation, whose durations are
   * alike. The baseline may lack a rare loop, so nine requests where 0.2 are usual count as 1.2
   * bursts.
   */
  private Share bursts(int first, double burstSize, double samplesPerNano) {
    Share sum = Share.NONE;
    for (Requests step : steps.subList(first, steps.size())) {
      double most = 1 + samplesPerNano * (double) step.nanos() / burstSize;
      double count = Math.clamp(step.samples() / burstSize, Math.min(1, step.samples()), most);
      sum = sum.plus(Share.of(count, count, measure.share(step, threshold).ratio()));
    }
    return sum;
  }

  /** The latest spans, if they are all bad, but too few to prove a fault; otherwise 0. */
  long doubtfulSamples() {
    int first = steps.size();
    while (first > pending && share(first - 1, first - 1).ratio() > 0.999) {
      first--;
    }
    Share series = share(first, steps.size() - 1);
    return matters(series) && chance(series) < DOUBT_CHANCE_MAX ? Math.round(series.samples()) : 0;
  }

  /** The time for which a step had a fault, estimated from a step that had it throughout. */
  long faultyNanos(int step, int throughout) {
    double excess = share(throughout, throughout).ratio() - usual.ratio();
    double part = excess > 0 ? (share(step, step).ratio() - usual.ratio()) / excess : 1;
    // Retries multiply the requests of a fault, which then weigh more than its time.
    double volume = Math.min(1, steps.get(step).perSecond() / steps.get(throughout).perSecond());
    return Math.round(Math.clamp(part, 0, 1) * volume * (double) steps.get(step).nanos());
  }

  /** Whether the open fault began in a period. Estimates of a start differ by up to a minute. */
  boolean began(long start, long end) {
    return open()
        .map(one -> steps.get(one.first))
        .filter(step -> start < end && step.end() > start - MINUTE && step.start() < end)
        .isPresent();
  }

  /** Whether the open fault began during an incident, and no later work shows that it continues. */
  boolean endedWith(TimeRange incident) {
    if (!began(incident.startUnixNanos(), incident.endUnixNanos())) {
      return false;
    }
    Share since = share(firstFrom(incident.endUnixNanos()), steps.size() - 1);
    return since.ratio() <= Measure.MOST && !proves(since);
  }

  /** The first step that starts at or after a time, or else the number of steps. */
  int firstFrom(long time) {
    return (int) steps.stream().filter(step -> step.start() < time).count();
  }

  boolean isOpen() {
    return level.count() > 0;
  }

  Optional<Fault> open() {
    return isOpen() ? Optional.of(all.getLast()) : Optional.empty();
  }

  List<Fault> all() {
    return all;
  }

  /** A copy that has only the baseline, and so {@link #proves} the same. */
  Faults withoutSteps() {
    Faults copy = new Faults(measure, kind, List.of(), 0, excluded);
    copy.baseline = baseline;
    copy.threshold = threshold;
    copy.usual = usual;
    return copy;
  }

  Measure measure() {
    return measure;
  }

  Requests baseline() {
    return baseline;
  }

  boolean hasBaseline() {
    return kind.isBaseline(baseline);
  }
}
