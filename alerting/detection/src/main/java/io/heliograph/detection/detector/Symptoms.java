package io.heliograph.detection.detector;

import io.heliograph.detection.DetectionSignal;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Operation;
import io.heliograph.detection.model.Monitor;
import io.heliograph.detection.model.SignalModel;
import io.heliograph.detection.model.State;
import io.heliograph.detection.model.Symptom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The symptoms of a service's open alert: every signal that has been anomalous since it opened. */
final class Symptoms {

  /** After this time without calls, the deviations of a signal are no longer current. */
  private static final int QUIET_SECONDS = 40;

  private final Map<Operation, List<Symptom>> byOperation = new LinkedHashMap<>();

  /** A symptom with the model of its signal. */
  private record Tracked(Monitor monitor, Symptom symptom, SignalModel model) {

    Finding finding(double thresholdDeviations) {
      return symptom.finding(
          monitor.operation(), model, thresholdDeviations * monitor.thresholdFactor(model));
    }

    Finding ended(double thresholdDeviations) {
      return symptom.ended(
          monitor.operation(), model, thresholdDeviations * monitor.thresholdFactor(model));
    }

    boolean hasProvenRecovery() {
      return symptom.hasProvenRecovery(model);
    }
  }

  /**
   * Updates the symptoms of a monitor that has just been scored, and adds new ones.
   *
   * @param isEligible selects the signals that can become symptoms without a gross failure
   */
  void step(
      Monitor monitor,
      Predicate<SignalModel> isEligible,
      long unixSeconds,
      DetectorSettings settings) {
    for (Symptom symptom : of(monitor)) {
      symptom.step(monitor.signal(symptom.signal()), unixSeconds);
    }
    for (SignalModel model : monitor.signals()) {
      if ((model.isGross() || (isAnomalous(model, settings) && isEligible.test(model)))
          && of(monitor).stream().noneMatch(symptom -> symptom.signal() == model.signal())) {
        add(monitor.operation(), new Symptom(model, unixSeconds));
      }
    }
    if (!of(monitor).isEmpty()) {
      monitor.stayActive();
    }
  }

  /** Ends the symptoms that need calls, because there are none. They resume like a relapse. */
  void interrupt() {
    byOperation.values().stream()
        .flatMap(List::stream)
        .filter(
            one -> one.signal() != DetectionSignal.TRAFFIC && one.signal() != DetectionSignal.CLIMB)
        .forEach(Symptom::end);
  }

  static boolean isAnomalous(SignalModel model, DetectorSettings settings) {
    return model.deviations() >= Math.min(settings.togetherDeviations(), settings.aloneDeviations())
        && model.hasCurrentValue();
  }

  private void add(Operation operation, Symptom symptom) {
    byOperation.computeIfAbsent(operation, _ -> new ArrayList<>()).add(symptom);
  }

  private List<Symptom> of(Monitor monitor) {
    return byOperation.getOrDefault(monitor.operation(), List.of());
  }

  /**
   * Whether a symptom has recovered, and none has been anomalous for five minutes. Those without a
   * proven recovery must have a low anomaly score.
   */
  boolean areOver(Iterable<Monitor> monitors, DetectorSettings settings) {
    double recoveryThreshold = AlertState.RECOVERY_FRACTION * settings.togetherDeviations();
    List<Tracked> all = tracked(monitors);
    return all.stream().anyMatch(Tracked::hasProvenRecovery)
        && all.stream()
            .allMatch(one ->
                one.symptom.stepsSinceAnomaly() > AlertState.RECOVERY_STEPS
                    && (one.hasProvenRecovery() || one.model.deviations() < recoveryThreshold));
  }

  /**
   * @param thresholdDeviations the alert threshold, in standard deviations
   */
  List<Finding> findings(Iterable<Monitor> monitors, double thresholdDeviations) {
    return tracked(monitors).stream().map(one -> one.finding(thresholdDeviations)).toList();
  }

  /**
   * Removes all symptoms, and returns their final findings. Resets the scores of recovered signals,
   * which would otherwise open another alert.
   */
  List<Finding> end(Iterable<Monitor> monitors, double thresholdDeviations) {
    List<Tracked> all = tracked(monitors);
    List<Finding> findings = all.stream().map(one -> one.ended(thresholdDeviations)).toList();
    all.stream().filter(Tracked::hasProvenRecovery).forEach(one -> one.model.resetScore());
    byOperation.clear();
    return findings;
  }

  /** See {@link Symptom#restart}. Returns the earlier and the later finding. */
  List<Finding> divide(
      Finding finding,
      long earliestUnixSeconds,
      Iterable<Monitor> monitors,
      double thresholdDeviations) {
    Tracked later = find(finding, monitors).orElseThrow();
    Tracked earlier =
        new Tracked(later.monitor, later.symptom.restart(earliestUnixSeconds), later.model);
    return List.of(earlier.ended(thresholdDeviations), later.finding(thresholdDeviations));
  }

  /** Removes one symptom with its evidence, and returns its final finding. */
  Optional<Finding> remove(
      Finding finding, Iterable<Monitor> monitors, double thresholdDeviations) {
    Optional<Tracked> found = find(finding, monitors);
    Optional<Finding> ended = found.map(one -> one.ended(thresholdDeviations));
    found.ifPresent(one -> {
      of(one.monitor).remove(one.symptom);
      one.monitor.clearEvidence(one.model);
    });
    byOperation.values().removeIf(List::isEmpty);
    return ended;
  }

  boolean isEmpty() {
    return byOperation.isEmpty();
  }

  /** Discards the evidence of the signals that have no symptom, unless they are deviating now. */
  void clearOtherEvidence(Monitor monitor, long unixSeconds) {
    boolean isQuiet = monitor.lastUnixSeconds() < unixSeconds - QUIET_SECONDS;
    for (SignalModel model : monitor.signals()) {
      boolean needsCalls =
          model.signal() != DetectionSignal.TRAFFIC && model.signal() != DetectionSignal.CLIMB;
      if (needsCalls
          && (isQuiet || !model.isDeviating())
          && of(monitor).stream().noneMatch(one -> one.signal() == model.signal())) {
        monitor.clearEvidence(model);
      }
    }
  }

  private Optional<Tracked> find(Finding finding, Iterable<Monitor> monitors) {
    return tracked(monitors).stream()
        .filter(one ->
            one.symptom.signal() == finding.signal()
                && one.monitor.operation().equals(finding.operation()))
        .findFirst();
  }

  private List<Tracked> tracked(Iterable<Monitor> monitors) {
    List<Tracked> all = new ArrayList<>();
    for (Monitor monitor : monitors) {
      for (Symptom symptom : of(monitor)) {
        all.add(new Tracked(monitor, symptom, monitor.signal(symptom.signal())));
      }
    }
    return all;
  }

  void transfer(State state) {
    record Entry(Operation operation, Symptom symptom) {}
    List<Entry> entries = new ArrayList<>();
    byOperation.forEach((operation, symptoms) ->
        symptoms.forEach(symptom -> entries.add(new Entry(operation, symptom))));
    state
        .all(
            entries,
            () -> new Entry(Operation.NONE, new Symptom()),
            entry -> new Entry(state.of(entry.operation), entry.symptom.transfer(state)))
        .forEach(entry -> add(entry.operation, entry.symptom));
  }
}
