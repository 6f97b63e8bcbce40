package io.heliograph.detection.model;

import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.LocalStep;
import java.util.List;

/** The baseline of one error pattern of a service. A pattern that recurs daily becomes normal. */
public final class ErrorPatternModel extends Monitor {
  /** A pattern with more occurrences per step in the history is no gross failure. */
  private static final double RARE = 0.2;

  private final Season season = new Season();
  private final SurgeModel surge = new SurgeModel();
  private final List<SignalModel> signals = List.of(surge);
  private final GrossRun gross = new GrossRun(surge);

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

  /**
   * Checks the step that was just scored, until training ends. A pattern that was rare is a gross
   * failure if it is now as frequent as the errors of one.
   *
   * @param ageSeconds how long the service has had error patterns counted
   * @param serviceCalls the service's calls per step
   */
  public void scoreGrossFailures(long ageSeconds, double serviceCalls, DetectorSettings settings) {
    if (ageSeconds < GrossFailures.HISTORY_SECONDS || ageSeconds >= settings.learningSeconds()) {
      gross.clear();
      return;
    }
    double minCount = Math.max(1, GrossFailures.FIRST_ERRORS * serviceCalls);
    gross.step(minCount);
    // The rate starts at 0, and needs hours to reach its level.
    double learned = 1 - StrictMath.pow(Decay.HOURS, (double) ageSeconds / Step.SECONDS);
    boolean wasRare = gross.observed().baseline() <= RARE * learned * gross.observed().steps();
    surge.grossEvidence =
        wasRare ? gross.evidence(minCount, settings.aloneDeviations(), SignalModel.BAND) : 0;
  }

  @Override
  public void resetBaseline() {
    super.resetBaseline();
    gross.clear();
  }

  @Override
  public void clearEvidence(SignalModel signal) {
    super.clearEvidence(signal);
    gross.clear();
  }

  @Override
  void transferModels(State state) {
    season.transfer(state);
    surge.transfer(state);
    gross.transfer(state);
  }
}
