package io.heliograph.analysis.cause.evidence;

import io.heliograph.api.v1.Evidence.Kind;
import io.heliograph.tracestore.red.GraphNode;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Ranks services and dependencies by their clues. */
public final class Ranking {

  /** Increase it with each change of the evidence, the terms or their weights. */
  public static final int VERSION = 3;

  /** The strength that a resource metric can have without a slowdown of the same suspect. */
  private static final double UNSUPPORTED_RESOURCE_STRENGTH_MAX = 0.5;

  /** A symptom in this many traces has the full {@link Term#BREADTH}. */
  private static final double WIDESPREAD_TRACES = 20;

  private static final double WIDESPREAD_WAITING_CALLS = 2;

  /**
   * A service or dependency with its score.
   *
   * @param clues the strongest of each kind, strongest first
   * @param terms those that are not 0
   */
  public record Ranked(List<Clue> clues, Map<Term, Double> terms) {

    public GraphNode node() {
      return clues.getFirst().suspect();
    }

    public double score() {
      return terms.entrySet().stream()
          .mapToDouble(term -> term.getKey().weight() * term.getValue())
          .sum();
    }

    double term(Term term) {
      return terms.getOrDefault(term, 0.0);
    }
  }

  private Ranking() {}

  /**
   * All suspects, the most likely first.
   *
   * @param serviceCount the number of services in the samples
   */
  public static List<Ranked> of(List<Clue> clues, int serviceCount) {
    List<List<Clue>> bySuspect =
        clues.stream()
            .filter(clue -> clue.strength() > 0)
            .collect(Collectors.groupingBy(Clue::suspect, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .toList();

    double noise = noise(bySuspect, serviceCount);
    return bySuspect.stream()
        .map(own -> ranked(own, noise))
        .sorted(Comparator.comparingDouble(Ranked::score).reversed())
        .toList();
  }

  /** The strength of the slowdown that half of the services have, and at least three. */
  private static double noise(List<List<Clue>> bySuspect, int serviceCount) {
    return bySuspect.stream()
        .filter(own -> own.getFirst().suspect().isService())
        .map(own -> own.stream().filter(Clue::isTime).mapToDouble(Clue::strength).max().orElse(0))
        .sorted(Comparator.reverseOrder())
        .skip(Math.max(2, serviceCount / 2))
        .findFirst()
        .orElse(0.0);
  }

  private static Ranked ranked(List<Clue> all, double noise) {
    List<Clue> clues = strongestOfEachKind(all);
    Map<Term, Double> terms = new EnumMap<>(Term.class);
    terms.put(Term.STRONGEST, clues.getFirst().strength());
    clues.forEach(clue -> terms.putIfAbsent(Term.of(clue.kind()), clue.strength()));

    clues.stream()
        .filter(Clue::isSymptom)
        .findFirst()
        .ifPresent(symptom -> {
          terms.put(Term.BREADTH, Math.min(1, symptom.strength()) * breadth(clues, symptom));
          terms.put(Term.NOISE, symptom.isTime() ? noise : 0);
        });
    terms.values().removeIf(value -> value == 0);
    return new Ranked(clues, terms);
  }

  /** That of the symptoms that come close to the strongest. */
  private static double breadth(List<Clue> clues, Clue strongest) {
    return clues.stream()
        .filter(clue -> clue.isSymptom() && 2 * clue.strength() >= strongest.strength())
        .mapToDouble(Ranking::breadth)
        .max()
        .orElse(0);
  }

  /**
   * A symptom without spans counts half. Calls that wait all the time affect more than their
   * traces.
   */
  private static double breadth(Clue clue) {
    if (clue.affected().spans().isEmpty()) {
      return 0.5;
    }
    return clue.addedSeconds() >= WIDESPREAD_WAITING_CALLS
        ? 1
        : Math.min(1, clue.affected().traces().count() / WIDESPREAD_TRACES);
  }

  /** A resource metric supports a suspect that is slow or silent, and is no stronger than that. */
  private static List<Clue> strongestOfEachKind(List<Clue> clues) {
    double resourceMax =
        clues.stream()
            .filter(clue -> clue.isTime() || clue.kind() == Kind.KIND_SILENCE)
            .mapToDouble(Clue::strength)
            .reduce(UNSUPPORTED_RESOURCE_STRENGTH_MAX, Math::max);
    return clues.stream()
        .collect(Collectors.toMap(Clue::kind, clue -> clue, Clue::stronger))
        .values()
        .stream()
        .map(clue ->
            clue.kind() == Kind.KIND_RESOURCE
                ? clue.withStrength(Math.min(clue.strength(), resourceMax))
                : clue)
        .sorted(Clue.STRONGEST_FIRST)
        .toList();
  }
}
