package io.heliograph.bench.cause;

import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns the server's responses into tables. Confined to one thread. */
final class CauseScores {

  /**
   * The responses for one fault.
   *
   * @param given the suspects with the healthy baseline
   * @param byDefault the suspects of GetChanges without a baseline
   */
  record Trial(RecordedFault fault, List<Suspect> given, List<Suspect> byDefault) {}

  private final List<Trial> trials = new ArrayList<>();
  private final List<RootCause> healthy = new ArrayList<>();

  void add(Trial trial) {
    trials.add(trial);
  }

  void addHealthy(RootCause cause) {
    healthy.add(cause);
  }

  List<Section> sections() {
    return List.of(accuracy(), weakness());
  }

  private Section accuracy() {
    List<Figure> figures = new ArrayList<>();
    Stream.of(Stream.of("all"), distinct(RecordedFault::day), distinct(RecordedFault::kind))
        .flatMap(Function.identity())
        .forEach(group -> {
          List<Trial> groupTrials =
              trials.stream()
                  .filter(trial ->
                      List.of("all", trial.fault.day(), trial.fault.kind()).contains(group))
                  .toList();
          figures.add(Figure.of("faults", group, groupTrials.size(), "faults"));
          figures.add(
              Figure.of(
                  "first", group, hits(groupTrials, trial -> names(trial.given), 1), "faults"));
          figures.add(
              Figure.of(
                  "first three",
                  group,
                  hits(groupTrials, trial -> names(trial.given), 3),
                  "faults"));
          figures.add(
              Figure.of(
                  "default baseline: first",
                  group,
                  hits(groupTrials, trial -> names(trial.byDefault), 1),
                  "faults"));
          figures.add(
              Figure.of(
                  "default baseline: first three",
                  group,
                  hits(groupTrials, trial -> names(trial.byDefault), 3),
                  "faults"));
        });
    List<String> missed =
        trials.stream()
            .filter(trial -> hits(List.of(trial), one -> names(one.given), 1) == 0)
            .map(trial ->
                "%s %s (%s in %s)"
                    .formatted(
                        trial.fault.day(),
                        trial.fault.name(),
                        trial.fault.kind(),
                        trial.fault.root()))
            .toList();
    return new Section(
        "Position of the faulty service among the suspects",
        figures,
        List.of(
            "The three minutes after each injection are compared with three healthy minutes of the same day.",
            "The default baseline is a gap here, so the server extends it by an hour. It then contains the day's earlier faults.",
            "Not first: " + (missed.isEmpty() ? "none" : String.join(", ", missed)) + "."));
  }

  private Section weakness() {
    List<Trial> strong =
        trials.stream()
            .filter(trial -> trial.given.stream().limit(1).anyMatch(suspect -> !suspect.getWeak()))
            .toList();
    return new Section(
        "Strong and weak evidence",
        List.of(
            Figure.of("faults", "ranges", trials.size(), "ranges"),
            Figure.of("faults", "with strong evidence", strong.size(), "ranges"),
            Figure.of(
                "faults",
                "of those, first suspect right",
                hits(strong, trial -> names(trial.given), 1),
                "ranges"),
            Figure.of("no injected fault", "ranges", healthy.size(), "ranges"),
            Figure.of(
                "no injected fault",
                "with strong evidence",
                (double) healthy.stream().filter(cause -> !cause.getWeak()).count(),
                "ranges")),
        List.of(
            "A range without a fault is the rest of the minute before an injection, if the baseline left at least 30 s of it."));
  }

  private Stream<String> distinct(Function<RecordedFault, String> property) {
    return trials.stream().map(Trial::fault).map(property).distinct().sorted();
  }

  private static List<String> names(List<Suspect> suspects) {
    return suspects.stream().map(Suspect::getService).toList();
  }

  private static int hits(
      List<Trial> trials, Function<Trial, List<String>> ranking, int positions) {
    return (int)
        trials.stream()
            .filter(trial ->
                ranking.apply(trial).stream().limit(positions).anyMatch(trial.fault.root()::equals))
            .count();
  }
}
