package io.heliograph.bench.lab;

import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Counts where the true causes rank, by kind of fault. */
final class RankScores {

  private record Trial(Label label, boolean isFirst, boolean isInFirstThree, boolean isStrong) {}

  /** The totals sort first. */
  private final Map<String, List<Trial>> groups = new TreeMap<>();

  void add(Label label, RootCause cause) {
    List<String> suspects = cause.getSuspectsList().stream().map(Suspect::getService).toList();
    Trial trial =
        new Trial(
            label, label.isFirstIn(suspects), label.isInFirstThreeOf(suspects), !cause.getWeak());
    for (String group : List.of(label.isFault() ? "All faults" : "All healthy", label.kind())) {
      groups.computeIfAbsent(group, _ -> new ArrayList<>()).add(trial);
    }
    System.err.printf(
        "%s %s [%s] %s%s: %s%n",
        label.id(),
        label.kind(),
        label.acceptedCauses(),
        suspects,
        label.isFault() && !trial.isFirst ? " NOT FIRST" : "",
        cause.getSummary());
  }

  Section section() {
    List<Figure> figures = new ArrayList<>();
    groups.forEach((group, trials) -> {
      figures.add(count("labelled", group, trials, _ -> true));
      if (trials.getFirst().label.isFault()) {
        figures.add(count("cause first", group, trials, Trial::isFirst));
        figures.add(count("in the first three", group, trials, Trial::isInFirstThree));
      }
      figures.add(
          count("wrong, with strong evidence", group, trials, one -> one.isStrong && !one.isFirst));
    });
    return new Section(
        "Root causes",
        figures,
        List.of(
            "Targets: the cause is first for 85 % of the faults and in the first three for 95 %; at most 5 % of the faults and of the healthy ranges get a wrong suspect with strong evidence.",
            "Of two simultaneous faults, either may be first, and both must be in the first three."));
  }

  private static Figure count(
      String column, String group, List<Trial> trials, Predicate<Trial> condition) {
    return Figure.of(column, group, (double) trials.stream().filter(condition).count(), "ranges");
  }
}
