package io.heliograph.alertingruntime.detection.scoring;

import io.heliograph.alertingruntime.detection.decision.Decisions;
import io.heliograph.alertingruntime.detection.decision.Relearned;
import io.heliograph.alertingruntime.detection.step.ServiceReplay;
import io.heliograph.alertingruntime.detection.step.StoredSteps;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.detector.Detector;
import io.heliograph.storage.budget.MemoryBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Models that services have learned anew, ready for the step from which they count. The job that
 * has just decided on them hands them over; a replay learns them again from the same stored steps,
 * a slice at a time. Confined to one thread.
 */
public final class RelearnedServices {

  private final String tenant;
  private final Decisions decisions;
  private final StoredSteps steps;
  private final MemoryBudget memory;
  private final Map<Relearned, Learning> learning = new HashMap<>();

  /** A detector of one service, and how far it has read. */
  public record Learning(Detector detector, ServiceReplay replay) {

    /** Returns whether there is more before the end. */
    public boolean advance(long endUnixSeconds) {
      return replay.advance(endUnixSeconds, detector::step);
    }
  }

  RelearnedServices(String tenant, Decisions decisions, StoredSteps steps, MemoryBudget memory) {
    this.tenant = tenant;
    this.decisions = decisions;
    this.steps = steps;
    this.memory = memory;
  }

  /** A fresh one. */
  public Learning begin(String service, long fromUnixSeconds) {
    return new Learning(
        Detector.create(DetectorSettings.STANDARD),
        ServiceReplay.of(steps, memory, service, fromUnixSeconds));
  }

  /** Keeps what has read all steps until a decision's time. */
  public void put(Relearned decision, Learning learned) {
    learning.put(decision, learned);
  }

  /**
   * Gives the detectors what has been learned for the next step.
   *
   * @param nextUnixSeconds when that begins
   * @return until when there is nothing else to give, at most the given end; the next step's begin
   *     if it is still being learned
   */
  long apply(Detectors detectors, long nextUnixSeconds, long endUnixSeconds) {
    long end = endUnixSeconds;
    List<Relearned> due = new ArrayList<>();
    for (Relearned each : decisions.relearned(tenant, nextUnixSeconds, endUnixSeconds)) {
      if (each.unixSeconds() == nextUnixSeconds) {
        due.add(each);
      } else {
        end = Math.min(end, each.unixSeconds());
      }
    }
    if (!isReady(due)) {
      return nextUnixSeconds;
    }
    for (Relearned each : due) {
      Learning learned = learning.remove(each);
      if (learned != null) {
        detectors.relearn(each.service(), learned.detector());
      }
    }
    return end;
  }

  /** Goes on with a slice if it isn't. */
  private boolean isReady(List<Relearned> due) {
    for (Relearned each : due) {
      Learning one =
          learning.computeIfAbsent(each, it -> begin(it.service(), it.fromUnixSeconds()));
      if (one.advance(each.unixSeconds())) {
        return false;
      }
    }
    return true;
  }
}
