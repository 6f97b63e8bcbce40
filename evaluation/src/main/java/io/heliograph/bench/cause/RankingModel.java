package io.heliograph.bench.cause;

import com.google.common.primitives.Doubles;
import io.heliograph.bench.cause.RankingCase.Candidate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The weights of the terms of a score. They are fitted as a conditional logit: the probability that
 * a suspect is the cause is proportional to the exponential of its score. Immutable.
 */
record RankingModel(Map<String, Double> weights) {

  /** The terms that are the strength of one kind of evidence. */
  static final List<String> KINDS =
      List.of(
          "self_time",
          "call_time",
          "step",
          "failure",
          "error_log",
          "silence",
          "early_end",
          "cache_miss",
          "resource",
          "deploy",
          "note");

  private static final String STRONGEST = "strongest";

  /** The strongest evidence plus half of the others. */
  static final RankingModel HAND_SET = handSet();

  /** The log odds between two suspects whose scores differ by 1. */
  private static final double SHARPNESS = 2;

  /** A weight can halve or double if some faults agree on that. */
  private static final double PRIOR_DEVIATION = 0.25;

  private static RankingModel handSet() {
    Map<String, Double> weights = new LinkedHashMap<>();
    weights.put(STRONGEST, 0.5);
    KINDS.forEach(name -> weights.put(name, 0.5));

    return new RankingModel(weights);
  }

  /** No weight can be negative: evidence never clears a suspect. */
  static RankingModel fit(List<RankingCase> cases) {
    List<String> names = List.copyOf(HAND_SET.weights.keySet());
    List<Choice> choices =
        cases.stream().filter(RankingCase::listsCause).map(one -> Choice.of(one, names)).toList();
    int[] signs = new int[names.size()];
    Arrays.fill(signs, 1);
    double[] fitted =
        Descent.minimize(
            (weights, gradient) ->
                choices.stream().mapToDouble(choice -> choice.loss(weights, gradient)).sum(),
            HAND_SET.vector(),
            PRIOR_DEVIATION,
            signs);
    Map<String, Double> weights = new LinkedHashMap<>();
    names.forEach(name -> weights.put(name, fitted[weights.size()]));
    return new RankingModel(weights);
  }

  /** The same case if one of the {@link #KINDS} had not been measured. */
  static RankingCase without(String kind, RankingCase one) {
    List<Candidate> suspects = new ArrayList<>();
    for (Candidate suspect : one.suspects()) {
      Map<String, Double> terms = new HashMap<>(suspect.terms());
      terms.remove(kind);
      terms.put(
          STRONGEST,
          KINDS.stream().mapToDouble(name -> terms.getOrDefault(name, 0.0)).max().orElse(0));
      suspects.add(new Candidate(terms, suspect.isRight()));
    }
    return new RankingCase(one.system(), one.isFault(), suspects);
  }

  private double[] vector() {
    return Doubles.toArray(weights.values());
  }

  double score(Candidate suspect) {
    return weights.entrySet().stream()
        .mapToDouble(term -> term.getValue() * suspect.term(term.getKey()))
        .sum();
  }

  /** The suspects, the most likely first. */
  List<Candidate> rank(RankingCase one) {
    return one.suspects().stream()
        .filter(suspect -> score(suspect) > 0)
        .sorted(Comparator.comparingDouble(this::score).reversed())
        .toList();
  }

  /** The negative logarithm of the probability of the true cause, which must be listed. */
  double loss(RankingCase one) {
    return Choice.of(one, List.copyOf(weights.keySet())).loss(vector(), new double[weights.size()]);
  }

  /** The terms of all suspects of a fault, and of those that are right. */
  private record Choice(List<double[]> all, List<double[]> right) {

    static Choice of(RankingCase one, List<String> names) {
      Function<Candidate, double[]> vector =
          suspect -> names.stream().mapToDouble(suspect::term).toArray();
      return new Choice(
          one.suspects().stream().map(vector).toList(),
          one.suspects().stream().filter(Candidate::isRight).map(vector).toList());
    }

    double loss(double[] weights, double[] gradient) {
      return logSum(all, weights, gradient, 1) - logSum(right, weights, gradient, -1);
    }

    private static double logSum(
        List<double[]> suspects, double[] weights, double[] gradient, int sign) {
      double[] odds =
          suspects.stream()
              .mapToDouble(terms -> Math.exp(SHARPNESS * Descent.dot(weights, terms)))
              .toArray();
      double sum = Arrays.stream(odds).sum();
      for (int suspect = 0; suspect < odds.length; suspect++) {
        for (int i = 0; i < gradient.length; i++) {
          gradient[i] += sign * SHARPNESS * suspects.get(suspect)[i] * odds[suspect] / sum;
        }
      }
      return Math.log(sum);
    }
  }
}
