package io.heliograph.bench.detection;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Range;
import io.heliograph.bench.detection.AlertScore.OpenedAlert;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.calendar.BusinessCalendar;
import io.heliograph.detection.detector.Replay;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Replays recordings and generated fleets through the detector and reports precision, recall and
 * delay.
 */
public final class DetectionBench {

  private static final int HARSH_FLEETS = 3;
  private static final String ALL = "all services";

  /** Groups of services by the calls per second of their busiest operation. */
  private static final ImmutableMap<String, Range<Double>> GROUPS =
      ImmutableMap.of(
          ALL,
          Range.all(),
          "below 1 call/s",
          Range.lessThan(1.0),
          "1 to 10 calls/s",
          Range.closedOpen(1.0, 10.0),
          "from 10 calls/s",
          Range.atLeast(10.0));

  private DetectionBench() {}

  /**
   * Takes about a minute per seed.
   *
   * @param recordings the directory of the recorded faults
   */
  public static List<Section> run(
      List<Long> seeds, DetectorSettings settings, Optional<Path> recordings) throws IOException {
    List<Section> sections = new ArrayList<>();
    if (recordings.isPresent()) {
      sections.add(RecordedBench.run(recordings.get(), seeds.getFirst(), settings));
    }
    sections.addAll(new TradingBench(seeds.getFirst(), settings).run());
    sections.add(FirstDayBench.run(seeds, settings));
    Map<String, AlertScore> standardScores = score(seeds, false, true, settings);
    sections.add(
        new Section(
            "Fleets",
            figures(standardScores),
            List.of(
                "All data is generated, and the faults are injected. Targets for all services: recall at least 0.90, median delay at most 60 s, at most 0.2 false alerts per service per week.",
                "All signals are on. The healthy data has heavy tails with stalls, instances of different speeds, database calls, error logs with bursts and daily jobs, and memory that rises and falls.",
                "A delay ends with the step in which the alert opens. A server scores a step ten seconds after its end.")));
    sections.add(
        new Section(
            "Fleets, by fault",
            byFault(standardScores.getOrDefault(ALL, new AlertScore())),
            List.of("MAD is the median absolute deviation of an operation's values per step.")));
    sections.add(
        new Section(
            "Fleets, from released feature files",
            figures(score(seeds, false, false, settings)),
            List.of("The same fleets, with only calls, errors and the sum of log durations.")));
    List<Long> harshSeeds = seeds.subList(0, Math.min(HARSH_FLEETS, seeds.size()));
    sections.add(
        new Section(
            "Fleets with harsh noise",
            figures(score(harshSeeds, true, true, settings)),
            List.of(
                "The first "
                    + harshSeeds.size()
                    + " seeds, with all signals. Calls come in bursts, services pause for up to 30 s, errors come in clusters, and the noise changes daily.")));
    return sections;
  }

  private static Map<String, AlertScore> score(
      List<Long> seeds, boolean isHarsh, boolean hasFeatures, DetectorSettings settings) {
    Map<String, AlertScore> scores = new LinkedHashMap<>();
    for (long seed : seeds) {
      Fleet fleet = new Fleet(seed, isHarsh);
      Replay replay =
          new Replay(
              settings, BusinessCalendar.UTC, FleetTimeline.unixSeconds(FleetTimeline.SCORED_FROM));
      fleet.forEachStep(hasFeatures, FleetTimeline.END, replay::step);
      List<OpenedAlert> alerts =
          replay.alerts().stream()
              .map(alert ->
                  new OpenedAlert(
                      Fleet.serviceNumber(alert.service()),
                      FleetTimeline.step(alert.openedUnixSeconds())))
              .toList();
      GroundTruth truth = fleet.truth();
      GROUPS.forEach((group, rates) ->
          scores
              .computeIfAbsent(group, _ -> new AlertScore())
              .add(truth, alerts, service -> rates.contains(truth.callsPerSecond().get(service))));
    }
    return scores;
  }

  private static List<Figure> figures(Map<String, AlertScore> scores) {
    List<Figure> figures = new ArrayList<>();
    scores.forEach((group, score) -> {
      int[] delays = AlertScore.delays(score.outcomes());
      double faults = score.outcomes().size();
      double median = AlertScore.median(delays);
      figures.add(Figure.of(group, "faults", faults, "count"));
      figures.add(Figure.of(group, "recall", delays.length / faults, "ratio"));
      figures.add(Figure.of(group, "detected within 60 s", withinMinute(delays) / faults, "ratio"));
      figures.add(Figure.of(group, "median delay", median, "s"));
      figures.add(Figure.of(group, "alerts", score.alerts(), "count"));
      figures.add(
          Figure.of(
              group, "precision", 1 - (double) score.falseAlerts() / score.alerts(), "ratio"));
      figures.add(
          Figure.of(
              group, "false alerts", score.falseAlertsPerServiceWeek(), "per service per week"));
      figures.add(Figure.of(group, "healthy 10x spikes", score.spikes(), "count"));
      figures.add(Figure.of(group, "spikes that alerted", score.alertedSpikes(), "count"));
    });
    return figures;
  }

  private static List<Figure> byFault(AlertScore score) {
    List<Figure> figures = new ArrayList<>();
    score.outcomes().stream()
        .collect(groupingBy(outcome -> outcome.fault().title(), TreeMap::new, toList()))
        .forEach((title, outcomes) -> {
          int[] delays = AlertScore.delays(outcomes);
          figures.add(Figure.of("injected", title, outcomes.size(), "faults"));
          figures.add(Figure.of("detected", title, delays.length, "faults"));
          figures.add(Figure.of("within 60 s", title, withinMinute(delays), "faults"));
        });
    return figures;
  }

  private static int withinMinute(int[] delays) {
    return (int) Arrays.stream(delays).filter(seconds -> seconds <= 60).count();
  }
}
