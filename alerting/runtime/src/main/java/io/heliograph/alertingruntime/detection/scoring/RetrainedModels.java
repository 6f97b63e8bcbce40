package io.heliograph.alertingruntime.detection.scoring;

import io.heliograph.alertingruntime.detection.decision.CalendarDocuments;
import io.heliograph.alertingruntime.detection.decision.Decisions;
import io.heliograph.alertingruntime.detection.decision.Retrained;
import io.heliograph.alertingruntime.detection.step.ServiceReplay;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.calendar.CalendarHistory;
import io.heliograph.detection.detector.Detector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Holds retrained models until the step at which they take effect. The retraining job hands them
 * over; a replay trains them again from the same stored steps, a slice at a time. Confined to one
 * thread.
 */
public final class RetrainedModels {

  private final String tenant;
  private final Decisions decisions;
  private final CalendarDocuments calendars;
  private final StoredSteps steps;
  private final MemoryBudget memory;
  private final Map<Retrained, Learning> learning = new HashMap<>();

  /** A detector of one service, and how far it has read. */
  public record Learning(
      Detector detector, ServiceReplay replay, Supplier<CalendarHistory> calendars) {

    /** Trains on the next slice, and returns whether more steps remain before the end. */
    public boolean advance(long endUnixSeconds) {
      detector.use(calendars.get());
      return replay.advance(endUnixSeconds, detector::step);
    }
  }

  RetrainedModels(
      String tenant,
      Decisions decisions,
      CalendarDocuments calendars,
      StoredSteps steps,
      MemoryBudget memory) {
    this.tenant = tenant;
    this.decisions = decisions;
    this.calendars = calendars;
    this.steps = steps;
    this.memory = memory;
  }

  /** Starts training a new detector for a service. */
  public Learning begin(String service, long fromUnixSeconds) {
    return new Learning(
        Detector.create(DetectorSettings.STANDARD),
        ServiceReplay.of(steps, memory, service, fromUnixSeconds),
        () -> calendars.of(tenant));
  }

  /** Stores a detector that was trained for a decision. */
  public void put(Retrained decision, Learning learned) {
    learning.put(decision, learned);
  }

  /**
   * Installs the retrained models that take effect at the next step.
   *
   * @param nextUnixSeconds the start of that step
   * @return the time up to which steps can be scored: the next retraining or the given end,
   *     whichever is earlier, or the next step's start if training is still in progress
   */
  long apply(Detectors detectors, long nextUnixSeconds, long endUnixSeconds) {
    long end = endUnixSeconds;
    List<Retrained> due = new ArrayList<>();
    for (Retrained each : decisions.retrained(tenant, nextUnixSeconds, endUnixSeconds)) {
      if (each.unixSeconds() == nextUnixSeconds) {
        due.add(each);
      } else {
        end = Math.min(end, each.unixSeconds());
      }
    }
    if (!isReady(due)) {
      return nextUnixSeconds;
    }
    for (Retrained each : due) {
      Learning learned = learning.remove(each);
      if (learned != null) {
        detectors.retrain(each.service(), learned.detector());
      }
    }
    return end;
  }

  /** Whether all due models are trained. Advances their training by one slice. */
  private boolean isReady(List<Retrained> due) {
    for (Retrained each : due) {
      Learning one =
          learning.computeIfAbsent(each, it -> begin(it.service(), it.fromUnixSeconds()));
      if (one.advance(each.unixSeconds())) {
        return false;
      }
    }
    return true;
  }
}
