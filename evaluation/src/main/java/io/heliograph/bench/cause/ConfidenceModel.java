package io.heliograph.bench.cause;

import com.google.common.primitives.Doubles;
import io.heliograph.bench.cause.RankingCase.Candidate;
import java.util.List;

/**
 * A logistic regression for the probability that a suspect is a root cause. It has the same inputs
 * as the server's {@code Confidence}. Immutable.
 */
record ConfidenceModel(RankingModel ranking, List<Double> coefficients) {

  static final List<String> INPUTS = List.of("intercept", "score", "deficit", "breadth", "noise");

  /** From this probability, the server reports strong evidence. */
  static final double STRONG = 0.75;

  /** The suspects that the server reports by default. */
  static final int SHOWN = 3;

  private static final int[] SIGNS = {0, 1, -1, 1, -1};

  /**
   * Few labelled ranges are borderline, so the fit starts from a score of about 1.6, or 1 if
   * widespread.
   */
  private static final double[] PRIOR = {-2.5, 4, -3, 2.5, -2};

  private static final double PRIOR_DEVIATION = 1;

  /** A shown suspect with its probability. */
  record Estimate(boolean isRight, double probability) {}

  private record Example(List<Double> inputs, boolean isRight) {

    double probability(double[] coefficients) {
      return 1 / (1 + Math.exp(-Descent.dot(coefficients, Doubles.toArray(inputs))));
    }

    double loss(double[] coefficients, double[] gradient) {
      double probability = probability(coefficients);
      for (int i = 0; i < gradient.length; i++) {
        gradient[i] += (probability - (isRight ? 1 : 0)) * inputs.get(i);
      }
      return -Math.log(isRight ? probability : 1 - probability);
    }
  }

  static ConfidenceModel fit(RankingModel ranking, List<RankingCase> cases) {
    List<Example> examples =
        cases.stream().flatMap(one -> examples(ranking, one).stream()).toList();
    double[] fitted =
        Descent.minimize(
            (at, gradient) ->
                examples.stream().mapToDouble(example -> example.loss(at, gradient)).sum(),
            PRIOR,
            PRIOR_DEVIATION,
            SIGNS);
    return new ConfidenceModel(ranking, List.copyOf(Doubles.asList(fitted)));
  }

  private static List<Example> examples(RankingModel ranking, RankingCase one) {
    List<Candidate> ranked = ranking.rank(one);
    return ranked.stream()
        .limit(SHOWN)
        .map(suspect ->
            new Example(
                List.of(
                    1.0,
                    Math.log(ranking.score(suspect)),
                    Math.log(ranking.score(ranked.getFirst()) / ranking.score(suspect)),
                    suspect.term("breadth"),
                    suspect.term("noise")),
                suspect.isRight()))
        .toList();
  }

  /** The estimates for the shown suspects, in their order. */
  List<Estimate> estimate(RankingCase one) {
    double[] vector = Doubles.toArray(coefficients);
    return examples(ranking, one).stream()
        .map(example -> new Estimate(example.isRight, example.probability(vector)))
        .toList();
  }
}
