package io.heliograph.bench.cause;

import io.heliograph.api.v1.Evidence;
import io.heliograph.api.v1.Evidence.Kind;
import io.heliograph.api.v1.Suspect;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Ranks a response's suspects again, with other weights for the kinds of evidence. With no weights,
 * it must reproduce the server's order.
 *
 * @param weights 1 for a kind that is absent
 */
record Reranking(Map<Kind, Double> weights) {

  static final Reranking SERVER = new Reranking(Map.of());

  /** The server's weight of all evidence after a suspect's strongest. */
  private static final double SECONDARY_WEIGHT = 0.5;

  Reranking with(Kind kind, double weight) {
    Map<Kind, Double> all = new HashMap<>(weights);
    all.put(kind, weight);
    return new Reranking(all);
  }

  List<String> services(List<Suspect> suspects) {
    return suspects.stream()
        .filter(suspect -> score(suspect) > 0)
        .sorted(Comparator.comparingDouble(this::score).reversed())
        .map(Suspect::getService)
        .toList();
  }

  double score(Suspect suspect) {
    Map<Kind, Double> events = new EnumMap<>(Kind.class);
    for (Evidence evidence : suspect.getDetailsList()) {
      Kind event =
          evidence.getKind() == Kind.KIND_LOG_PATTERN ? Kind.KIND_CHILD_SPAN : evidence.getKind();
      events.merge(
          event, evidence.getStrength() * weights.getOrDefault(evidence.getKind(), 1.0), Math::max);
    }
    double first = events.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
    return first
        + SECONDARY_WEIGHT
            * (events.values().stream().mapToDouble(Double::doubleValue).sum() - first);
  }
}
