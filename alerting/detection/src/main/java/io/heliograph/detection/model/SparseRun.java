package io.heliograph.detection.model;

/**
 * The steps since failed or slow calls became more frequent, also if most steps have none.
 *
 * <p>If 3% of one call per second fail, only every fourth step has a failure. An {@link Episode} or
 * a {@link GrossRun} ends between two of them, so neither shows the fault nor when it began. This
 * run is a cumulative sum (CUSUM) of the log-likelihood ratio between a faulty share and the
 * highest healthy one. Only calls lower the sum, not time.
 *
 * <p>After 1,000 calls without a failure, the healthy share is about 0.1% and the faulty one 2%. A
 * failure adds ln(20) = 3, and each call subtracts 0.019. At 3%, the sum gains about 2.2 per
 * failure, so it reaches 12 with the sixth, after three minutes. In health, a single failure is
 * forgotten after 150 calls.
 */
public final class SparseRun {

  /** The faulty share is this multiple of the healthy one, and at least the next constant. */
  private static final double FAULTY_FACTOR = 3;

  private static final double FAULTY_SHARE_MIN = 0.02;

  private static final double RISE_MIN = 0.01;

  /** The sum at which the run is significant. */
  private static final double SIGNIFICANT = 12;

  /** The cap on the sum, so that it falls soon after the fault. */
  private static final double SUM_MAX = 18;

  /** The cap on one step, so that a fault needs five steps, and a pause of 30 s is none. */
  private static final double STEP_MAX = 2.75;

  /**
   * The log-likelihood ratio at which the run differs from the history: 3.5 standard deviations. A
   * history of 50 calls without a failure does not show that 2% are abnormal.
   */
  private static final double DIFFERENT = 6;

  /** A run that has this many failures ends once as many are missing, in at least three steps. */
  private static final double FAILURES_TO_END = 6;

  private static final int STEPS_TO_END = 3;

  /** This many failures give their share to about 15%. */
  private static final double MEASURED_FAILURES = 50;

  /**
   * The calls and failures outside faults, with a half-life of a day. The model's baseline would
   * not do: it absorbs a run's first failures, and needs hours to reach a share that was always
   * high.
   */
  private Observation history = Observation.NONE;

  private double sum;
  private Observation observed = Observation.NONE;

  /** The end of {@link #observed}, after its last step with at least half of its share. */
  private Observation normal = Observation.NONE;

  private double baselineShare;
  private boolean wasFault;

  /** The least rise of the share that is reported: one percentage point, and a quadrupling. */
  public static double minRise(double baselineShare) {
    return Math.max(RISE_MIN, 3 * baselineShare);
  }

  void step(Observation step, double callsPerSpan) {
    if (sum == 0) {
      if (step.seen() <= step.baseline()) {
        learn(step);
        return;
      }
      baselineShare = Math.max(step.baseline() / step.calls(), historyShare());
    }
    double ratio = logLikelihoodRatio(step, callsPerSpan) / callsPerSpan;
    sum = Math.min(SUM_MAX, sum + Math.min(STEP_MAX, ratio));
    observed =
        observed.plus(new Observation(1, step.calls(), step.seen(), step.calls() * baselineShare));
    double share = observed.seen() / observed.calls();
    normal = step.seen() > share / 2 * step.calls() ? Observation.NONE : normal.plus(step);
    boolean isFault = evidence(callsPerSpan) >= 1;
    wasFault |= isFault;
    boolean hasEnded =
        normal.steps() >= STEPS_TO_END
            && Math.min(observed.seen(), share * normal.calls()) >= FAILURES_TO_END * callsPerSpan;
    if (hasEnded || sum <= 0 || (!isFault && isSettled(callsPerSpan))) {
      end();
    }
  }

  private double historyShare() {
    return history.seen() / Math.max(1, history.calls());
  }

  /** Failures that occur in health can double by drift. The prior of the baseline does not. */
  private double logLikelihoodRatio(Observation step, double callsPerSpan) {
    double healthy = baselineShare + historyShare() + shareHiddenBySampling(callsPerSpan);
    double faulty = Math.max(FAULTY_SHARE_MIN, FAULTY_FACTOR * healthy);
    return step.seen() * StrictMath.log(faulty / healthy) - step.calls() * (faulty - healthy);
  }

  /**
   * The baseline's prior is one failed call, but a sampled history can miss a whole failed span.
   * This is the share of that span's other calls. With 1-in-64 sampling, 17,920 calls without a
   * failure are only 280 spans, so the healthy share is 0.2% and not 0.006%.
   */
  private double shareHiddenBySampling(double callsPerSpan) {
    return (callsPerSpan - 1) / (history.calls() + ErrorModel.PRIOR_CALLS * callsPerSpan);
  }

  /** Whether more calls of the same kind would hardly change the evidence. */
  private boolean isSettled(double callsPerSpan) {
    return (sum >= SIGNIFICANT && observed.seen() >= MEASURED_FAILURES * callsPerSpan)
        || observed.calls() > 2 * history.calls();
  }

  private void learn(Observation steps) {
    history =
        new Observation(
            0,
            Decay.DAY * history.calls() + steps.calls(),
            Decay.DAY * history.seen() + steps.seen(),
            0);
  }

  /** The run's size relative to the minimum, or its significance if that is less; at most 1.5. */
  double evidence(double callsPerSpan) {
    if (sum < SIGNIFICANT || differenceFromHistory() < DIFFERENT * callsPerSpan) {
      return 0;
    }
    double rise = observed.seen() / observed.calls() - baselineShare;
    return Math.min(rise / minRise(baselineShare), sum / SIGNIFICANT);
  }

  private double differenceFromHistory() {
    Observation both = observed.plus(history);
    double share = both.seen() / both.calls();
    return Window.likelihood(observed.seen(), share * observed.calls())
        + Window.likelihood(history.seen(), share * history.calls());
  }

  /** Whether the run is more likely a fault than chance, even if it is not yet significant. */
  boolean isSuspect() {
    return sum >= SIGNIFICANT / 2;
  }

  /** Whether the baseline is so low that the minimum rise is one percentage point. */
  boolean isOfRareFailures() {
    return sum > 0 && 3 * baselineShare < RISE_MIN;
  }

  Observation observed() {
    return observed;
  }

  /** Ends the run. It joins the history unless it was a fault. */
  void end() {
    if (!wasFault && observed.steps() > 0) {
      learn(observed);
    }
    sum = 0;
    observed = Observation.NONE;
    normal = Observation.NONE;
    wasFault = false;
  }

  /** Ends the run, which was part of a fault although it was too short to show that. */
  void discard() {
    wasFault = true;
    end();
  }

  /** Multiplies the counts of the history. */
  void discount(double factor) {
    history = new Observation(0, factor * history.calls(), factor * history.seen(), 0);
  }

  /** Ends the run, and replaces the history. */
  void restart(double calls, double share) {
    end();
    history = new Observation(0, calls, share * calls, 0);
  }

  void transfer(State state) {
    history = history.transfer(state);
    sum = state.of(sum);
    if (sum > 0) {
      observed = observed.transfer(state);
      normal = normal.transfer(state);
      baselineShare = state.of(baselineShare);
      wasFault = state.of(wasFault);
    }
  }
}
