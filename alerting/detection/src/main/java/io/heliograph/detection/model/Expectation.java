package io.heliograph.detection.model;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.calendar.LocalStep;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes a chart's baseline band for an operation or a whole service. It trains a new model, so
 * pass it at least a week of steps before the chart begins.
 *
 * <p>Confined to one thread.
 */
public final class Expectation {

  private final DetectorSettings settings;
  private final CalendarHistory calendars;
  private final long fromUnixSeconds;
  private final int stepSeconds;
  private final OperationModel model = new OperationModel(Operation.NONE, 0);
  private final Sum traffic = new Sum(DetectionSignal.TRAFFIC);
  private final Sum errors = new Sum(DetectionSignal.ERRORS);
  private final Sum duration = new Sum(DetectionSignal.DURATION);
  private final List<ExpectedStep> steps = new ArrayList<>();

  /** The start of the current chart step; 0 before the first. */
  private long start;

  /** The zone of the model's seasonal baseline. */
  private ZoneId zone = BusinessCalendar.UTC.zone();

  /** One signal in the current chart step. */
  private final class Sum {

    private final SignalModel signal;
    private Observation observed = Observation.NONE;
    private double score;

    Sum(DetectionSignal signal) {
      this.signal = model.signal(signal);
    }

    void add() {
      observed = observed.plus(signal.lastStep());
      score = Math.max(score, signal.deviations() / settings.aloneDeviations());
    }

    ExpectedStep.Value take() {
      Reading reading = signal.reading(observed, settings.aloneDeviations());
      ExpectedStep.Value value =
          observed.calls() > 0 || signal.signal() == DetectionSignal.TRAFFIC
              ? new ExpectedStep.Value(reading.seen(), reading.low(), reading.high(), score)
              : new ExpectedStep.Value(Double.NaN, Double.NaN, Double.NaN, score);
      observed = Observation.NONE;
      score = 0;
      return value;
    }
  }

  /**
   * @param fromUnixSeconds when the chart begins
   * @param stepSeconds the step length of the chart, a multiple of {@link Step#SECONDS}
   */
  public Expectation(
      DetectorSettings settings, CalendarHistory calendars, long fromUnixSeconds, int stepSeconds) {
    if (stepSeconds <= 0 || stepSeconds % Step.SECONDS != 0) {
      throw new IllegalArgumentException(
          "invalid step: " + stepSeconds + " s (expected: a multiple of " + Step.SECONDS + " s)");
    }
    this.settings = settings;
    this.calendars = calendars;
    this.fromUnixSeconds = fromUnixSeconds;
    this.stepSeconds = stepSeconds;
  }

  /**
   * Adds the counts of one ten-second step, for one operation or a whole service. Steps must be in
   * time order. Pass zeros for a step without calls, and omit one whose counts are unknown.
   */
  public void step(long unixSeconds, Step.Counts counts) {
    long first = unixSeconds - (unixSeconds - fromUnixSeconds) % stepSeconds;
    if (first != start) {
      finish();
      start = first;
    }
    BusinessCalendar calendar = calendars.at(unixSeconds);
    if (!calendar.zone().equals(zone)) {
      model.shiftClock(calendar.secondsAheadOf(zone, unixSeconds));
      zone = calendar.zone();
    }
    LocalStep time = calendar.step(unixSeconds);
    model.count(counts);
    model.begin(time);
    // Charts read no histograms; hasNewVersion=true keeps the default minimum change anyway.
    model.step(new ServiceStep(time, settings.stepDeviations(), true, 1, 1, 1, Peers.NONE));
    if (unixSeconds >= fromUnixSeconds) {
      traffic.add();
      errors.add();
      duration.add();
    }
  }

  /** The chart's steps so far, without those that were omitted entirely. */
  public List<ExpectedStep> steps() {
    finish();
    return List.copyOf(steps);
  }

  private void finish() {
    if (traffic.observed.steps() > 0) {
      steps.add(new ExpectedStep(start, traffic.take(), errors.take(), duration.take()));
    }
  }
}
