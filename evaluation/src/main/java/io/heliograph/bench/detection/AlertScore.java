package io.heliograph.bench.detection;

import io.heliograph.detection.ServiceAlert;
import io.heliograph.detection.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntPredicate;

/** Scores alerts against the injected faults. It counts events, not steps. */
final class AlertScore {

  /** An alert that opens within this many steps after a fault still belongs to it. */
  private static final int GRACE_STEPS = 30;

  private static final double SCORED_WEEKS =
      (double) (FleetTimeline.END - FleetTimeline.SCORED_FROM) / FleetTimeline.WEEK;

  /** An alert of a service that opened in a step. */
  record OpenedAlert(int service, int step) {}

  /**
   * @param delaySeconds to the end of the step in which the first alert opened; empty if none did
   */
  record Outcome(InjectedFault fault, OptionalInt delaySeconds) {}

  private final List<Outcome> outcomes = new ArrayList<>();
  private double serviceWeeks;
  private int alertCount;
  private int falseAlertCount;
  private int spikeCount;
  private int alertedSpikeCount;

  /** Adds those services of a fleet that {@code included} accepts. */
  void add(GroundTruth truth, List<OpenedAlert> alerts, IntPredicate included) {
    for (int service = 0; service < truth.calls().services(); service++) {
      if (included.test(service)) {
        addService(truth, service, alerts);
      }
    }
  }

  private void addService(GroundTruth truth, int service, List<OpenedAlert> alerts) {
    List<Integer> opened =
        alerts.stream().filter(alert -> alert.service() == service).map(OpenedAlert::step).toList();
    List<Integer> unexplained =
        opened.stream().filter(step -> !isExplained(truth, service, step)).toList();
    serviceWeeks += SCORED_WEEKS;
    alertCount += opened.size();
    falseAlertCount += unexplained.size();
    for (HarmlessEvents.Spike spike : truth.spikes()) {
      if (spike.service() == service && spike.start() >= FleetTimeline.SCORED_FROM) {
        spikeCount++;
        if (unexplained.stream().anyMatch(step -> belongsTo(step, spike.start(), spike.end()))) {
          alertedSpikeCount++;
        }
      }
    }
    for (InjectedFault fault : truth.faults()) {
      if (fault.service() == service) {
        OptionalInt delay =
            opened.stream()
                .filter(step -> step >= fault.start() && step < fault.end())
                .mapToInt(step -> (step - fault.start() + 1) * Step.SECONDS)
                .min();
        outcomes.add(new Outcome(fault, delay));
      }
    }
  }

  private static boolean isExplained(GroundTruth truth, int service, int step) {
    return truth.faults().stream()
        .anyMatch(fault ->
            belongsTo(step, fault.start(), fault.end()) && fault.affects(service, truth.calls()));
  }

  private static boolean belongsTo(int step, int start, int end) {
    return step >= start && step <= end + GRACE_STEPS;
  }

  List<Outcome> outcomes() {
    return outcomes;
  }

  /** The delays of the detected faults among {@code outcomes}, in ascending order. */
  static int[] delays(List<Outcome> outcomes) {
    return outcomes.stream()
        .flatMapToInt(outcome -> outcome.delaySeconds().stream())
        .sorted()
        .toArray();
  }

  /** The delay to the end of the step in which the first alert of a period opened. */
  static OptionalInt delay(List<ServiceAlert> alerts, long fromUnixSeconds, long toUnixSeconds) {
    return alerts.stream()
        .mapToLong(ServiceAlert::openedUnixSeconds)
        .filter(opened -> opened >= fromUnixSeconds && opened < toUnixSeconds)
        .mapToInt(opened -> (int) (opened - fromUnixSeconds) + Step.SECONDS)
        .min();
  }

  /** The median of sorted delays; NaN if there are none. */
  static double median(int[] delays) {
    return delays.length == 0 ? Double.NaN : delays[(delays.length - 1) / 2];
  }

  int alerts() {
    return alertCount;
  }

  int falseAlerts() {
    return falseAlertCount;
  }

  double falseAlertsPerServiceWeek() {
    return falseAlertCount / serviceWeeks;
  }

  int spikes() {
    return spikeCount;
  }

  int alertedSpikes() {
    return alertedSpikeCount;
  }
}
