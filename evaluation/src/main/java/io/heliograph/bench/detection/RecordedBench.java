package io.heliograph.bench.detection;

import io.heliograph.bench.cause.RecordedSteps;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.detector.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Measures detection on faults that were injected into real systems. The recordings are short, so
 * the history is drawn at random from their healthy steps, and each fault is prolonged likewise.
 */
final class RecordedBench {

  private static final int HISTORY_STEPS = 26 * FleetTimeline.HOUR;
  private static final int FAULT_STEPS = 60;

  /** An incident counts until a minute after the fault. */
  private static final int WINDOW_SECONDS = (FAULT_STEPS + 6) * Step.SECONDS;

  private static final String ALL = "all faults";

  private final String subject;
  private final UnaryOperator<Step> input;
  private final Map<String, List<Outcome>> outcomes = new TreeMap<>();
  private int otherIncidents;

  private record Trial(RecordedSteps.FaultSteps fault, long startUnixSeconds) {

    boolean covers(Incident incident) {
      long after = incident.openedUnixSeconds() - startUnixSeconds;
      return after >= 0 && after < WINDOW_SECONDS;
    }
  }

  private record Outcome(Trial trial, Optional<Incident> incident) {}

  private RecordedBench(String subject, UnaryOperator<Step> input) {
    this.subject = subject;
    this.input = input;
  }

  static Section run(Path directory, long seed, DetectorSettings settings) throws IOException {
    List<RecordedBench> benches =
        List.of(
            new RecordedBench("all signals", step -> step),
            new RecordedBench("released feature files", RecordedBench::released));
    for (RecordedSteps day : RecordedSteps.read(directory)) {
      benches.forEach(bench -> bench.replay(day, new Distributions(seed), settings));
    }
    return new Section(
        "Recorded faults, prolonged to ten minutes",
        benches.stream().flatMap(bench -> bench.figures().stream()).toList(),
        List.of(
            "Recordings and labels: Yu and others, Nezha, ESEC/FSE 2023. This half of them was available during development.",
            "The history is synthetic: 26 hours drawn at random from a few healthy minutes, and another hour before each fault. It has no daily pattern and no drift, which flatters sensitivity and says nothing about false alerts.",
            "A fault was recorded for one to three minutes. Repeating those steps can make a chance difference significant.",
            "The benchmark counts the recorded spans and log records itself; no server is involved. The origin is the detector's own, without root-cause analysis."));
  }

  /** Keeps what the released CSV format of backtests has: calls, errors and sums of durations. */
  private static Step released(Step step) {
    return step.with(
        step.counts().stream()
            .filter(one -> one.operation().role() == Operation.Role.SPANS)
            .map(one ->
                new Step.Counts(one.operation(), one.spans(), one.errors(), one.sumLogMillis()))
            .toList(),
        List.of());
  }

  private void replay(RecordedSteps day, Distributions random, DetectorSettings settings) {
    List<Step> healthy = day.healthy().stream().map(input).toList();
    List<Step> steps = new ArrayList<>();
    List<Trial> trials = new ArrayList<>();
    draw(healthy, HISTORY_STEPS, random, steps);
    for (RecordedSteps.FaultSteps fault : day.faults()) {
      draw(healthy, FleetTimeline.HOUR, random, steps);
      trials.add(new Trial(fault, FleetTimeline.unixSeconds(steps.size())));
      List<Step> recorded = fault.steps().stream().map(input).toList();
      steps.addAll(recorded);
      draw(recorded, FAULT_STEPS - recorded.size(), random, steps);
    }
    draw(healthy, FAULT_STEPS, random, steps);
    Replay replay =
        new Replay(settings, BusinessCalendar.UTC, FleetTimeline.unixSeconds(HISTORY_STEPS));
    for (int i = 0; i < steps.size(); i++) {
      replay.step(steps.get(i).at(FleetTimeline.unixSeconds(i)));
    }
    score(trials, replay.incidents());
  }

  private static void draw(List<Step> from, int count, Distributions random, List<Step> into) {
    for (int i = 0; i < count; i++) {
      into.add(from.get(random.below(from.size())));
    }
  }

  private void score(List<Trial> trials, List<Incident> incidents) {
    for (Trial trial : trials) {
      Outcome outcome = new Outcome(trial, incidents.stream().filter(trial::covers).findFirst());
      for (String group : List.of(ALL, trial.fault.kind() + " faults")) {
        outcomes.computeIfAbsent(group, _ -> new ArrayList<>()).add(outcome);
      }
    }
    otherIncidents +=
        (int)
            incidents.stream()
                .filter(one -> trials.stream().noneMatch(trial -> trial.covers(one)))
                .count();
  }

  private List<Figure> figures() {
    List<Outcome> all = outcomes.getOrDefault(ALL, List.of());
    int[] delays = delays(all);
    long named =
        all.stream()
            .filter(
                one -> one.incident.map(Incident::root).equals(Optional.of(one.trial.fault.root())))
            .count();
    List<Figure> figures = new ArrayList<>();
    figures.add(
        Figure.of(subject, "an incident opens", (double) delays.length / all.size(), "ratio")
            .withTarget("at least 0.85"));
    outcomes.forEach((group, groupOutcomes) ->
        figures.add(
            Figure.of(subject, group, delays(groupOutcomes).length, "of " + groupOutcomes.size())));
    figures.add(Figure.of(subject, "median delay", AlertScore.median(delays), "s"));
    figures.add(
        Figure.of(subject, "the origin is the true service", (double) named, "of " + all.size()));
    figures.add(Figure.of(subject, "incidents between the faults", otherIncidents, "count"));
    return figures;
  }

  private static int[] delays(List<Outcome> outcomes) {
    return outcomes.stream()
        .flatMap(one ->
            one
                .incident
                .map(found -> found.openedUnixSeconds() - one.trial.startUnixSeconds)
                .stream())
        .mapToInt(seconds -> (int) (seconds + Step.SECONDS))
        .sorted()
        .toArray();
  }
}
