package io.heliograph.detection.model;

import io.heliograph.detection.Operation;
import io.heliograph.detection.calendar.LocalStep;
import java.util.List;

/** The baseline of one error pattern of a service. A pattern that recurs daily becomes normal. */
final class ErrorPatternModel extends Monitor {

  private final Season season = new Season();
  private final SurgeModel surge = new SurgeModel();
  private final List<SignalModel> signals = List.of(surge);

  ErrorPatternModel(Operation operation, long firstUnixSeconds) {
    super(operation, firstUnixSeconds);
  }

  @Override
  public List<SignalModel> signals() {
    return signals;
  }

  /** The baseline of a new pattern is its absence so far. */
  @Override
  public boolean isTrained(SignalModel signal, long unixSeconds, int learningSeconds) {
    return true;
  }

  @Override
  public void begin(LocalStep time) {
    season.move(time, 0, 1);
  }

  @Override
  public void shiftClock(int seconds) {
    season.shift(seconds);
  }

  @Override
  void score(ServiceStep step) {
    double seasonal = season.hasRecurred() ? season.highestCalls() : 0;
    surge.step(step, (double) calls, seasonal);
    season.count(
        Math.round(calls / step.load()), 0, 0, surge.deviations() >= OperationModel.FAULTY);
  }

  @Override
  void transferModels(State state) {
    season.transfer(state);
    surge.transfer(state);
  }
}
