package io.heliograph.bench.cause;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.api.v1.Evidence;
import io.heliograph.api.v1.Evidence.Kind;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns the server's responses into tables. Confined to one thread. */
final class CauseScores {

  /** The factors that are tried for each kind of evidence. */
  private static final List<Double> FACTORS = List.of(0.5, 2.0);

  /**
   * The responses for one fault.
   *
   * @param given the suspects of GetChanges with the healthy baseline
   * @param byDefault its suspects without a baseline
   * @param all a longer list of suspects with the healthy baseline, used for reranking
   */
  record Trial(
      RecordedFault fault, List<Suspect> given, List<Suspect> byDefault, List<Suspect> all) {}

  private final List<Trial> trials = new ArrayList<>();
  private final List<RootCause> healthy = new ArrayList<>();

  void add(Trial trial) {
    for (Suspect suspect : trial.all) {
      checkState(
          Math.abs(Reranking.SERVER.score(suspect) - suspect.getScore()) < 0.01,
          "the server's score of %s differs from that of Reranking; update Reranking",
          suspect.getService());
    }
    trials.add(trial);
  }

  void addHealthy(RootCause cause) {
    healthy.add(cause);
  }

  List<Section> sections() {
    return List.of(accuracy(), weakness(), ablations(), heldOutDays());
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
        "Position of the faulty service among the suspects of GetChanges",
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

  private Section ablations() {
    List<Figure> figures = new ArrayList<>();
    for (Kind kind : kinds()) {
      Reranking without = Reranking.SERVER.with(kind, 0);
      String name =
          "without " + kind.name().replace("KIND_", "").replace('_', ' ').toLowerCase(Locale.ROOT);
      figures.add(Figure.of("first", name, hits(trials, without, 1), "faults"));
      figures.add(Figure.of("first three", name, hits(trials, without, 3), "faults"));
    }
    return new Section(
        "Ablations",
        figures,
        List.of("The 20 first suspects are ranked again without one kind of evidence."));
  }

  private Section heldOutDays() {
    List<Figure> figures = new ArrayList<>();
    distinct(RecordedFault::day)
        .forEach(day -> {
          List<Trial> heldOut =
              trials.stream().filter(trial -> trial.fault.day().equals(day)).toList();
          Reranking fitted =
              fit(trials.stream().filter(trial -> !heldOut.contains(trial)).toList());
          figures.add(Figure.of("faults", day, heldOut.size(), "faults"));
          figures.add(
              Figure.of(
                  "first, server's weights", day, hits(heldOut, Reranking.SERVER, 1), "faults"));
          figures.add(
              Figure.of(
                  "first, weights fitted to the other days",
                  day,
                  hits(heldOut, fitted, 1),
                  "faults"));
          figures.add(
              Figure.of(
                  "first, worst single change of a weight",
                  day,
                  variants(Reranking.SERVER).mapToInt(one -> hits(heldOut, one, 1)).min().orElse(0),
                  "faults"));
        });
    return new Section(
        "Leave one day out",
        figures,
        List.of(
            "A change halves or doubles the weight of one kind of evidence. Fitting keeps each change that puts more faults first.",
            "This checks the weights only. The kinds of evidence were designed with all these days in view."));
  }

  private Reranking fit(List<Trial> training) {
    Reranking best = Reranking.SERVER;
    for (Kind kind : kinds()) {
      for (double factor : FACTORS) {
        Reranking other = best.with(kind, factor);
        best = hits(training, other, 1) > hits(training, best, 1) ? other : best;
      }
    }
    return best;
  }

  private Stream<Reranking> variants(Reranking base) {
    return kinds().stream()
        .flatMap(kind -> FACTORS.stream().map(factor -> base.with(kind, factor)));
  }

  /** The kinds that contribute to a score. */
  private List<Kind> kinds() {
    return trials.stream()
        .flatMap(trial -> trial.all.stream())
        .flatMap(suspect -> suspect.getDetailsList().stream())
        .filter(evidence -> evidence.getStrength() > 0)
        .map(Evidence::getKind)
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<String> distinct(Function<RecordedFault, String> property) {
    return trials.stream().map(Trial::fault).map(property).distinct().sorted();
  }

  private static List<String> names(List<Suspect> suspects) {
    return suspects.stream().map(Suspect::getService).toList();
  }

  private static int hits(List<Trial> trials, Reranking ranking, int positions) {
    return hits(trials, trial -> ranking.services(trial.all), positions);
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
