package io.heliograph.analysis.cause.evidence;

import io.heliograph.api.v1.Evidence.Kind;
import io.heliograph.tracestore.red.GraphNode;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Ranks services and dependencies by their clues. */
public final class Ranking {

  /** Healthy ranges rarely reach this score. */
  private static final double STRONG_SCORE = 1.6;

  /**
   * Most high scores in healthy ranges come from a few outliers, so a widespread change needs less.
   */
  private static final double STRONG_SCORE_IF_WIDESPREAD = 1;

  private static final int WIDESPREAD_TRACES = 20;

  /** The weight of each kind of clue after a suspect's strongest. They are seldom independent. */
  private static final double SECONDARY_WEIGHT = 0.5;

  /** A deploy, a note or a resource metric shows no harm by itself. */
  private static final Set<Kind> CIRCUMSTANTIAL =
      Set.of(Kind.KIND_DEPLOY, Kind.KIND_NOTE, Kind.KIND_RESOURCE);

  /**
   * A service or dependency with its score.
   *
   * @param clues the strongest of each kind, strongest first
   */
  public record Ranked(GraphNode node, double score, List<Clue> clues, boolean isWeak) {

    /** The strongest clue that comes from spans. */
    public Optional<Clue> ofSpans() {
      return clues.stream().filter(clue -> !clue.affected().spans().isEmpty()).findFirst();
    }
  }

  private Ranking() {}

  /** All suspects, the most likely first. */
  public static List<Ranked> of(List<Clue> clues) {
    List<List<Clue>> bySuspect =
        Inheritance.resolve(clues).stream()
            .filter(clue -> clue.strength() > 0)
            .collect(Collectors.groupingBy(Clue::suspect, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .map(Ranking::strongestOfEachKind)
            .sorted(Comparator.comparingDouble(Ranking::score).reversed())
            .toList();
    return IntStream.range(0, bySuspect.size())
        .mapToObj(i -> ranked(bySuspect.get(i), i == 0))
        .toList();
  }

  private static List<Clue> strongestOfEachKind(List<Clue> clues) {
    return clues.stream()
        .collect(Collectors.toMap(Clue::kind, clue -> clue, Clue::stronger))
        .values()
        .stream()
        .sorted(Clue.STRONGEST_FIRST)
        .toList();
  }

  private static double score(List<Clue> clues) {
    Map<Kind, Double> events = new EnumMap<>(Kind.class);
    // One early return removes child spans and log records alike.
    clues.forEach(clue ->
        events.putIfAbsent(
            clue.kind() == Kind.KIND_LOG_PATTERN ? Kind.KIND_CHILD_SPAN : clue.kind(),
            clue.strength()));
    double first = clues.getFirst().strength();
    double sum = events.values().stream().mapToDouble(Double::doubleValue).sum();
    return first + SECONDARY_WEIGHT * (sum - first);
  }

  /** The side effects of a fault are widespread too, so only the first suspect gains from that. */
  private static Ranked ranked(List<Clue> clues, boolean isFirst) {
    double score = score(clues);
    boolean isWidespread =
        isFirst && clues.getFirst().affected().traces().count() >= WIDESPREAD_TRACES;
    boolean isWeak =
        score < (isWidespread ? STRONG_SCORE_IF_WIDESPREAD : STRONG_SCORE)
            || clues.stream().map(Clue::kind).allMatch(CIRCUMSTANTIAL::contains);
    return new Ranked(clues.getFirst().suspect(), score, clues, isWeak);
  }
}
