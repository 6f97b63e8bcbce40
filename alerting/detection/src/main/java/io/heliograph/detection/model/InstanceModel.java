package io.heliograph.detection.model;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.util.List;

/**
 * Compares one instance of a service with its {@link Peers}. A change that affects all instances
 * cancels out, so the model needs no seasonal baseline and trains within minutes.
 */
final class InstanceModel extends Monitor {

  /** Long enough for a new instance to warm up, and to learn its normal distance from the peers. */
  private static final int LEARNING_SECONDS = 1_800;

  /** The minimum slowdown in log units. Instances differ in their load and their requests. */
  private static final double SMALLEST_RISE = StrictMath.log(1.3);

  private final SpanWeight weight = new SpanWeight();
  private final ErrorModel errors = new ErrorModel(weight);
  private final DurationModel duration = new DurationModel(weight);
  private final List<SignalModel> signals = List.of(errors, duration);

  /** The number of steps in which the instance was compared. */
  private long comparedSteps;

  InstanceModel(Operation operation, long firstUnixSeconds) {
    super(operation, firstUnixSeconds);
  }

  @Override
  public List<SignalModel> signals() {
    return signals;
  }

  @Override
  public boolean isTrained(SignalModel signal, long unixSeconds, int learningSeconds) {
    return comparedSteps * Step.SECONDS >= Math.min(LEARNING_SECONDS, learningSeconds);
  }

  @Override
  void score(ServiceStep step) {
    Peers peers = step.peers();
    if (peers.calls() == 0) {
      discardCounts();
    }
    comparedSteps += calls > 0 ? 1 : 0;

    double othersShare = (double) (peers.failed() - failed) / Math.max(1, peers.calls() - calls);
    weight.step(calls, statedWeight);
    errors.step((double) calls, (double) failed, 2 * othersShare, step.stepDeviations());
    DurationModel.Forecast forecast =
        new DurationModel.Forecast(
            peers.logMillis(), 0, 0, SMALLEST_RISE, OperationModel.FAST_SLOWDOWN);
    duration.step((double) calls, sumLogMillis, forecast, step.stepDeviations());
  }

  @Override
  int idleStepsMax() {
    return errors.isSuspect() || duration.isSuspect() ? 0 : Integer.MAX_VALUE;
  }

  @Override
  void trainIdle(ServiceStep step, int steps) {
    for (int i = 0; i < steps; i++) {
      errors.idle();
      duration.idle();
    }
  }

  @Override
  void transferModels(State state) {
    weight.transfer(state);
    errors.transfer(state);
    errors.episode().transfer(state);
    duration.transfer(state);
    duration.episode().transfer(state);
    comparedSteps = state.of(comparedSteps);
  }
}
