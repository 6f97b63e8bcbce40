package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Follows one anomalous signal of an operation while its service alerts: its current value, and
 * when it returned to the baseline. Anomaly scores cannot provide either, because they are sums
 * over up to an hour. Confined to one thread.
 *
 * <p>The end of the anomaly is a change point, found like its start with a cumulative sum: the
 * anomaly lasts until the last step after which values were, on average, closer to the baseline
 * than to the anomalous level.
 */
public final class Symptom {

  /** The current value covers at least one minute. A recovery takes as long to confirm. */
  private static final int MINUTE_STEPS = 6;

  /** With fewer calls in a minute, the current value covers more steps, up to five minutes. */
  private static final int WINDOW_CALLS = 100;

  /** It also covers five expected failures, or else 2% would often look like none. */
  private static final int WINDOW_FAILURES = 5;

  private static final int WINDOW_STEPS_MAX = 30;

  /** The deviations from the baseline at which steps are anomalous, whatever the earlier level. */
  private static final double ANOMALOUS = 4;

  /** A recovery is at least this many deviations below the anomalous level. */
  private static final double IMPROVED = 3;

  private DetectionSignal signal = DetectionSignal.TRAFFIC;
  private long startUnixSeconds;

  /** The end of the last anomalous step. */
  private long endUnixSeconds;

  /** The steps from the start to the end of the anomaly, and those after it. */
  private Observation during = Observation.NONE;

  private Observation after = Observation.NONE;

  /** The start of {@link #after}, up to its last step that looked normal. */
  private Observation quiet = Observation.NONE;

  /**
   * The parts of {@link #during} before and after its latest pause, and the times of that pause.
   */
  private Observation earlier = Observation.NONE;

  private Observation latest = Observation.NONE;
  private long pausedUnixSeconds;
  private long resumedUnixSeconds;

  /** The latest steps, oldest first. */
  private final Deque<Observation> window = new ArrayDeque<>();

  /** The excess over the baseline per call, while the signal was last anomalous. */
  private double level;

  private boolean isRecovered;

  /** Creates an empty instance for deserialization. */
  public Symptom() {}

  /** Starts at the onset of the anomaly in the step that the model has just scored. */
  public Symptom(SignalModel model, long unixSeconds) {
    signal = model.signal();
    after = model.sinceOnset();
    startUnixSeconds = startOf(after, unixSeconds);
    resumedUnixSeconds = startUnixSeconds;
    window.add(after);
    extend(model, unixSeconds);
  }

  private static long startOf(Observation steps, long lastUnixSeconds) {
    return lastUnixSeconds - (steps.steps() - 1) * Step.SECONDS;
  }

  /**
   * Makes the anomaly start after its latest pause, and returns the part before that.
   *
   * @param earliestUnixSeconds without a pause since then, the anomaly starts with its last step
   */
  public Symptom restart(long earliestUnixSeconds) {
    if (resumedUnixSeconds <= startUnixSeconds || resumedUnixSeconds < earliestUnixSeconds) {
      earlier = during;
      latest = window.getLast();
      pausedUnixSeconds = endUnixSeconds - Step.SECONDS;
      resumedUnixSeconds = pausedUnixSeconds;
    }
    Symptom first = new Symptom();
    first.signal = signal;
    first.startUnixSeconds = startUnixSeconds;
    first.resumedUnixSeconds = startUnixSeconds;
    first.endUnixSeconds = pausedUnixSeconds;
    first.during = earlier;
    startUnixSeconds = resumedUnixSeconds;
    during = latest;
    window.clear();
    window.add(latest.plus(after));
    return first;
  }

  /** Adds the step that the model has just scored. */
  public void step(SignalModel model, long unixSeconds) {
    Observation step = model.lastStepAgainst(during);
    after = after.plus(step);
    if (model.exposure(step) > 0) {
      slide(model, step);
      if (model.excessPerCall(step) < level / 2 && !differs(model, step, SignalModel.BAND)) {
        quiet = after;
      }
      if (continues(model, step)) {
        extend(model, unixSeconds);
      }
    }
    if (!isRecovered && after.steps() >= MINUTE_STEPS && isBackToBaseline(model, after)) {
      end();
    }
  }

  /** Ends the anomaly with its last anomalous step so far. */
  public void end() {
    isRecovered = true;
    window.clear();
  }

  private void slide(SignalModel model, Observation step) {
    window.addLast(step);
    Observation rest = current().minus(window.getFirst());
    while (isEnough(model, rest)) {
      window.removeFirst();
      rest = rest.minus(window.getFirst());
    }
  }

  private boolean isEnough(SignalModel model, Observation latest) {
    double callsMin = Math.max(WINDOW_CALLS, WINDOW_FAILURES / level);
    return latest.steps() >= WINDOW_STEPS_MAX
        || (latest.steps() >= MINUTE_STEPS && model.exposure(latest) >= callsMin);
  }

  private Observation current() {
    Observation sum = Observation.NONE;
    for (Observation step : window) {
      sum = sum.plus(step);
    }
    return sum;
  }

  /**
   * A fault seldom ends with a step, so the next one needs less evidence. A long recovery dilutes a
   * relapse, so the latest steps are also tested on their own.
   */
  private boolean continues(SignalModel model, Observation step) {
    return model.excess(after)
            >= Math.max(level / 2, model.smallestExcess(during)) * model.exposure(after)
        || isAnomalous(model, after)
        || (after.steps() == 1 && differs(model, step, SignalModel.BAND))
        || (isRecovered && (isAnomalous(model, step) || isAnomalous(model, current())));
  }

  /** Extends the anomaly to the end of a step. */
  private void extend(SignalModel model, long unixSeconds) {
    if (quiet.steps() < after.steps() && isBackToBaseline(model, quiet)) {
      earlier = during;
      latest = after.minus(quiet);
      pausedUnixSeconds = endUnixSeconds;
      resumedUnixSeconds = startOf(latest, unixSeconds);
    } else {
      latest = latest.plus(after);
    }
    quiet = Observation.NONE;
    during = during.plus(after);
    after = Observation.NONE;
    endUnixSeconds = unixSeconds + Step.SECONDS;
    isRecovered = false;
    // The lower estimate, because one that is too high makes noise look like a recovery.
    double estimate = Math.min(model.excessPerCall(during), model.excessPerCall(current()));
    level = Math.max(estimate, model.smallestExcess(during));
  }

  private boolean isBackToBaseline(SignalModel model, Observation values) {
    double anomalous = level * model.exposure(values);
    return anomalous > 0
        && anomalous - model.excess(values) >= IMPROVED * model.recoverySpread(values, anomalous)
        && !differs(model, values, SignalModel.BAND);
  }

  /** Whether values exceed the baseline by both the minimum change and the given deviations. */
  private boolean differs(SignalModel model, Observation values, double deviations) {
    double excess = model.excess(values);
    return excess > model.smallestExcess(during) * model.exposure(values)
        && excess >= deviations * model.spread(values, excess);
  }

  /** Whether values are far from the baseline, and significantly beyond the minimum change. */
  private boolean isAnomalous(SignalModel model, Observation values) {
    double excess = model.excess(values);
    double spread = model.spread(values, excess);
    return excess >= ANOMALOUS * spread
        && excess
            > model.smallestExcess(during) * model.exposure(values) + SignalModel.BAND * spread;
  }

  /**
   * Whether the values clearly left the baseline and returned, so that a high score is only a
   * remnant. A score can also be high for other reasons, as it compares with the last minutes too.
   */
  public boolean hasProvenRecovery(SignalModel model) {
    return isRecovered && differs(model, during, IMPROVED);
  }

  /** The number of scored steps since the last anomalous one. */
  public long stepsSinceAnomaly() {
    return after.steps();
  }

  /**
   * The finding with the current value, or with the whole anomaly after a recovery.
   *
   * @param thresholdDeviations the alert threshold, in standard deviations
   */
  public Finding finding(Operation operation, SignalModel model, double thresholdDeviations) {
    return isRecovered
        ? ended(operation, model, thresholdDeviations)
        : finding(operation, model, current(), thresholdDeviations);
  }

  /** The finding for the whole anomaly, which ends with its last anomalous step so far. */
  public Finding ended(Operation operation, SignalModel model, double thresholdDeviations) {
    return finding(operation, model, during, thresholdDeviations).ended(endUnixSeconds);
  }

  private Finding finding(
      Operation operation, SignalModel model, Observation values, double thresholdDeviations) {
    double impact = model.excess(during) / (Math.max(1, during.steps()) * Step.SECONDS);
    Reading reading = model.reading(values, thresholdDeviations);
    return new Finding(
        operation,
        signal,
        model.deviations(),
        reading.seen(),
        reading.low(),
        reading.high(),
        (long) values.calls(),
        (long) during.calls(),
        startUnixSeconds,
        0,
        impact,
        reading.smallestFound(),
        reading.seconds(),
        "",
        0,
        new Finding.Period(resumedUnixSeconds, endUnixSeconds));
  }

  public Symptom transfer(State state) {
    signal = DetectionSignal.valueOf(state.of(signal.name()));
    startUnixSeconds = state.of(startUnixSeconds);
    endUnixSeconds = state.of(endUnixSeconds);
    during = during.transfer(state);
    after = after.transfer(state);
    window.addAll(state.all(window, () -> Observation.NONE, step -> step.transfer(state)));
    level = state.of(level);
    isRecovered = state.of(isRecovered);
    quiet = quiet.transfer(state);
    earlier = earlier.transfer(state);
    latest = latest.transfer(state);
    pausedUnixSeconds = state.of(pausedUnixSeconds);
    resumedUnixSeconds = state.of(resumedUnixSeconds);
    return this;
  }

  public DetectionSignal signal() {
    return signal;
  }
}
