package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.DurationCounts;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.LocalStep;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The signals of one {@linkplain Operation.Role part} of a service. In each step, the caller adds
 * the counts, calls {@link #begin}, and then either {@link #step} or {@link #discardCounts}.
 *
 * <p>Among 600 services, five of six monitors have no call in a step, and loading their models
 * would take most of the time. A monitor that cannot become anomalous without a call therefore only
 * counts its idle steps, and trains on them before it is next scored.
 */
public abstract sealed class Monitor
    permits OperationModel, InstanceModel, ErrorPatternModel, ResourceModel {

  /** The secondary signals are many, and share the budget of false alerts with the primary ones. */
  private static final double SECONDARY_THRESHOLD = 1.15;

  private final Operation operation;
  private long firstUnixSeconds;
  private long lastUnixSeconds;

  /** The steps without calls that were deferred, and how many more may be. */
  private int deferredSteps;

  private int deferrableSteps;

  /** The counts of the current step. */
  long calls;

  long failed;
  double sumLogMillis;
  DurationCounts durations = DurationCounts.NONE;
  double statedWeight = 1;

  Monitor(Operation operation, long firstUnixSeconds) {
    this.operation = operation;
    this.firstUnixSeconds = firstUnixSeconds;
    lastUnixSeconds = firstUnixSeconds;
  }

  /** Creates the monitor for an operation's role. */
  public static Monitor of(Operation operation, long firstUnixSeconds) {
    return switch (operation.role()) {
      case SPANS, CALL, NETWORK -> new OperationModel(operation, firstUnixSeconds);
      case INSTANCE -> new InstanceModel(operation, firstUnixSeconds);
      case ERROR_PATTERN -> new ErrorPatternModel(operation, firstUnixSeconds);
      case RESOURCE -> new ResourceModel(operation, firstUnixSeconds);
    };
  }

  /** The memory of a trained monitor for an operation's role, most of which is its season. */
  public static int sizeBytes(Operation operation) {
    return switch (operation.role()) {
      case SPANS, CALL, NETWORK, RESOURCE -> 10 << 10;
      case ERROR_PATTERN -> 5 << 10;
      case INSTANCE -> 2 << 10;
    };
  }

  public final Operation operation() {
    return operation;
  }

  public final long firstUnixSeconds() {
    return firstUnixSeconds;
  }

  /** The last step with data. */
  public final long lastUnixSeconds() {
    return lastUnixSeconds;
  }

  final void markSeen(long unixSeconds) {
    lastUnixSeconds = unixSeconds;
  }

  /** Excludes a period without any spans from the training time. */
  public final void postponeTraining(long seconds) {
    firstUnixSeconds += seconds;
  }

  /** Whether a signal has had enough training to alert, provided that its service has. */
  public abstract boolean isTrained(SignalModel signal, long unixSeconds, int learningSeconds);

  public abstract List<SignalModel> signals();

  /**
   * Whether a signal is the traffic, the errors or the mean latency of an operation. The secondary
   * signals see the same calls again, so they cannot confirm a primary one.
   */
  public final boolean isPrimary(SignalModel signal) {
    return operation.role() == Operation.Role.SPANS && signal.signal() != DetectionSignal.TAIL;
  }

  /** The factor on the service's alert threshold that applies to a signal. */
  public final double thresholdFactor(SignalModel signal) {
    return isPrimary(signal) ? 1 : SECONDARY_THRESHOLD;
  }

  /**
   * @throws NoSuchElementException if the monitor has no such signal
   */
  public final SignalModel signal(DetectionSignal signal) {
    for (SignalModel one : signals()) {
      if (one.signal() == signal) {
        return one;
      }
    }
    throw new NoSuchElementException(operation + " has no signal " + signal);
  }

  /** Adds counts to the current step; without any there were no calls. */
  public final void count(Step.Counts counts) {
    calls += counts.spans();
    failed += counts.errors();
    sumLogMillis += counts.sumLogMillis();
    durations = durations.plus(counts.durations());
    statedWeight = Math.max(statedWeight, counts.weight());
  }

  /** The calls counted for the current step. */
  public final long countedCalls() {
    return calls;
  }

  /** Looks up the seasonal baseline of the current step. */
  public void begin(LocalStep time) {}

  /** Moves the seasonal baseline to a clock that is {@code seconds} ahead of the previous one. */
  public void shiftClock(int seconds) {}

  /** Scores the current step, then trains on it. */
  public final void step(ServiceStep step) {
    if (calls > 0) {
      markSeen(step.time().unixSeconds());
    } else if (deferrableSteps > 0 && durations.isEmpty() && !Season.endsSlot(step.time())) {
      deferrableSteps--;
      deferredSteps++;
      discardCounts();
      return;
    }
    catchUp(step);
    score(step);
    discardCounts();
    deferrableSteps = idleStepsMax();
  }

  /** Whether the last step was deferred, so that no signal is anomalous or has a current value. */
  public final boolean isIdle() {
    return deferredSteps > 0;
  }

  /** Scores the next step even if it has no calls. */
  public final void stayActive() {
    deferrableSteps = 0;
  }

  /** Scores the current step after all, if it was deferred. */
  final void wake(ServiceStep step) {
    if (isIdle()) {
      deferredSteps--;
      stayActive();
      step(step);
    }
  }

  private void catchUp(ServiceStep step) {
    if (deferredSteps > 0) {
      trainIdle(step, deferredSteps);
      deferredSteps = 0;
    }
  }

  /** The number of steps without calls in which no score can become high. */
  int idleStepsMax() {
    return 0;
  }

  void trainIdle(ServiceStep step, int steps) {}

  /** Discards the evidence that a signal has collected, because its fault has ended. */
  public void clearEvidence(SignalModel signal) {
    signal.resetScore();
    signal.deviations = 0;
  }

  abstract void score(ServiceStep step);

  /** Discards the counts of the current step. */
  public final void discardCounts() {
    calls = 0;
    failed = 0;
    sumLogMillis = 0;
    statedWeight = 1;
    durations = DurationCounts.NONE;
  }

  /** Accepts the values of the ongoing episodes as the new baseline. */
  public void resetBaseline() {
    signals().forEach(SignalModel::resetBaseline);
  }

  /** Writes this monitor and returns it, or returns the monitor that it reads. */
  public final Monitor transfer(State state) {
    Operation found = state.of(operation);
    Monitor monitor = found.equals(operation) ? this : of(found, 0);
    monitor.firstUnixSeconds = state.of(firstUnixSeconds);
    monitor.lastUnixSeconds = state.of(lastUnixSeconds);
    monitor.transferModels(state);
    monitor.deferredSteps = state.of(deferredSteps);
    monitor.deferrableSteps = state.of(deferrableSteps);
    return monitor;
  }

  abstract void transferModels(State state);
}
