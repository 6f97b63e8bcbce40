package io.heliograph.detection.model;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.util.List;
import java.util.function.DoublePredicate;

/**
 * Sets the {@linkplain SignalModel#grossEvidence gross evidence} of an operation or a dependency in
 * training.
 *
 * <p>The anomaly scores need a day of history, but a service can break on its first day. Its daily
 * cycle is still unknown then, so a change must be larger than a healthy day explains, and must
 * last five steps; see {@link GrossRun}. The minimum changes fall with the logarithm of the
 * history:
 *
 * <pre>
 * History   Rise of the error ratio   Slowdown   Slowdown of a dependency
 * 15 min    5 percentage points       2.5 times  5 times
 * 2.5 h     4                         2.2        4.5
 * 24 h      3                         2          4
 * </pre>
 *
 * <p>A consumer also fails if it loses 95% of its traffic while its producers keep theirs. Smaller
 * shares of failed or slow calls are left to {@link SparseRun}.
 */
final class GrossFailures {

  /** The history that is needed, and the number of its steps that must have had calls. */
  static final int HISTORY_SECONDS = 900;

  private static final int HISTORY_STEPS_WITH_CALLS = 30;

  /** The minimum rise of the error ratio, after 15 minutes and at the end of training. */
  static final double FIRST_ERRORS = 0.05;

  private static final double LAST_ERRORS = 0.03;

  /** The minimum slowdown in log units, at the same two times. */
  private static final double FIRST_SLOWDOWN = StrictMath.log(2.5);

  private static final double LAST_SLOWDOWN = StrictMath.log(2);

  /** A dependency is often a small part of a request, so it needs twice that slowdown factor. */
  private static final double DEPENDENCY_SLOWDOWN = StrictMath.log(2);

  /**
   * Latency depends on load, so the baseline says less at this multiple or fraction of its load.
   */
  private static final double UNFAMILIAR_LOAD = 3;

  /** The fraction of its traffic that a stalled consumer has lost. */
  private static final double STALL_LOSS = 0.95;

  /** Wider than the 95% range, because a consumer that works in batches pauses regularly. */
  private static final double STALL_BAND = 3;

  private final Operation operation;
  private final TrafficModel traffic;
  private final ErrorModel errors;
  private final DurationModel duration;
  private final TailModel tail;
  private final GrossRun stalled;
  private final GrossRun failing;
  private final GrossRun slow;
  private final List<GrossRun> runs;

  GrossFailures(
      Operation operation,
      TrafficModel traffic,
      ErrorModel errors,
      DurationModel duration,
      TailModel tail) {
    this.tail = tail;
    this.operation = operation;
    this.traffic = traffic;
    this.errors = errors;
    this.duration = duration;
    stalled = new GrossRun(traffic);
    failing = new GrossRun(errors);
    slow = new GrossRun(duration);
    runs = List.of(stalled, failing, slow);
  }

  /** The least time until a failure can be reported; 0 if it can be now. */
  long secondsUntilReady(long ageSeconds) {
    long missingSteps = Math.max(0, HISTORY_STEPS_WITH_CALLS - duration.stepsWithCalls());
    return Math.max(HISTORY_SECONDS - ageSeconds, missingSteps * Step.SECONDS);
  }

  /** See {@link OperationModel#scoreGrossFailures}. */
  void step(
      long ageSeconds,
      boolean isStarting,
      DetectorSettings settings,
      DoublePredicate areProducersSteady) {
    duration.discardWarmUp();
    double minErrors = minErrorRise(ageSeconds, settings);
    double minSlowdown = minSlowdown(ageSeconds, settings);
    failing.step(minErrors);
    slow.step(minSlowdown);
    if (operation.isConsumer()) {
      stalled.step(STALL_LOSS);
    }
    if (secondsUntilReady(ageSeconds) > 0) {
      return;
    }
    double threshold = settings.aloneDeviations();
    errors.grossEvidence = failing.evidence(minErrors, threshold, SignalModel.BAND);
    double tolerance = hasUnfamiliarLoad(slow.observed(), ageSeconds) ? 2 : 1;
    duration.grossEvidence = slow.evidence(tolerance * minSlowdown, threshold, SignalModel.BAND);
    scoreStall(threshold, areProducersSteady);
    tolerate(errors, isStarting);
    tolerate(tail, isStarting || hasUnfamiliarLoad(tail.run().observed(), ageSeconds));
    errors.reportRun(true, true, settings);
    tail.reportRun(true, true, settings);
  }

  /**
   * After training, only rare failures still need a run. The scores would learn the first of them
   * as drift, because an operation that never fails has nothing else to measure its drift by.
   */
  void stepTrained(boolean isStarting, DetectorSettings settings) {
    clear();
    tolerate(errors, isStarting);
    errors.reportRun(errors.run().isOfRareFailures(), false, settings);
    tail.reportRun(false, false, settings);
  }

  /**
   * @param isTolerated whether a deploy or the load explains a few failed or slow calls. Neither
   *     ends a fault that was reported before
   */
  private static void tolerate(ErrorModel model, boolean isTolerated) {
    if (isTolerated && !model.isGross()) {
      model.run().end();
    }
  }

  /** The producers are checked once per run, because their baselines soon follow their traffic. */
  private void scoreStall(double thresholdDeviations, DoublePredicate areProducersSteady) {
    double evidence = stalled.evidence(STALL_LOSS, thresholdDeviations, STALL_BAND);
    if (evidence >= 1 && !traffic.isGross() && !areProducersSteady.test(traffic.baselineCalls())) {
      stalled.dismiss();
      evidence = 0;
    }
    traffic.grossEvidence = evidence;
  }

  private boolean hasUnfamiliarLoad(Observation run, long ageSeconds) {
    double familiar = errors.baselineCalls() * Step.SECONDS / ageSeconds * run.steps();
    return run.calls() > UNFAMILIAR_LOAD * familiar || UNFAMILIAR_LOAD * run.calls() < familiar;
  }

  /** A high error ratio must also quadruple, or else half of the other calls must fail. */
  double minErrorRise(long ageSeconds, DetectorSettings settings) {
    double share = errors.baselineShare();
    return Math.max(
        interpolate(FIRST_ERRORS, LAST_ERRORS, ageSeconds, settings),
        Math.min(3 * share, (1 - share) / 2));
  }

  /** In log units. */
  double minSlowdown(long ageSeconds, DetectorSettings settings) {
    return interpolate(FIRST_SLOWDOWN, LAST_SLOWDOWN, ageSeconds, settings)
        + (operation.role() == Operation.Role.CALL ? DEPENDENCY_SLOWDOWN : 0);
  }

  /** Requires an age below the training time. */
  private static double interpolate(
      double first, double last, long ageSeconds, DetectorSettings settings) {
    if (ageSeconds <= HISTORY_SECONDS) {
      return first;
    }
    double progress =
        StrictMath.log((double) ageSeconds / HISTORY_SECONDS)
            / StrictMath.log((double) settings.learningSeconds() / HISTORY_SECONDS);
    return first + progress * (last - first);
  }

  /** Adds a step without calls. */
  void idle() {
    failing.idle();
    slow.idle();
  }

  void clear(SignalModel signal) {
    runs.stream().filter(run -> run.isOf(signal)).forEach(GrossRun::clear);
  }

  void clear() {
    runs.forEach(GrossRun::clear);
  }

  void transfer(State state) {
    runs.forEach(run -> run.transfer(state));
  }
}
