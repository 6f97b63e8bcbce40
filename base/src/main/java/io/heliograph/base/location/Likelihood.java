package io.heliograph.base.location;

/**
 * The evidence that some requests are clearly worse than others, as the natural logarithm of a
 * likelihood ratio. It is positive if they are, negative if they are not, and near 0 if there are
 * too few. Replicas must agree, so this uses {@link StrictMath}.
 */
final class Likelihood {
  /** A location that is less than twice as slow is not a cause. */
  private static final double SLOWDOWN_MIN = StrictMath.log(2);

  private static final double ERROR_RISE_MIN = 0.02;

  /** The mean logarithms of healthy pods differ by about 0.15, however many requests they have. */
  private static final double POD_VARIANCE = 0.15 * 0.15;

  /** The variance of few observations is unreliable, so two with a variance of 0.5 are added. */
  private static final double PRIOR_OBSERVATIONS = 2;

  private static final double PRIOR_VARIANCE = 0.5;

  /** Durations have heavy tails, so one slow observation is never rarer than about 1 in 30. */
  private static final double PER_OBSERVATION_MAX = 3.5;

  private Likelihood() {}

  /**
   * @param normal the difference between the means that is no anomaly
   */
  static double ofWorse(Effect effect, Outcomes these, Outcomes others, double normal) {
    double best =
        effect == Effect.ERRORS
            ? ofErrors(these, others, normal)
            : ofLatency(these, others, normal);
    // The size of the effect is fitted to the data, which makes noise look like weak evidence.
    return Math.min(
        best > 0 ? best - StrictMath.log1p(best) : best,
        PER_OBSERVATION_MAX * these.observations());
  }

  private static double ofLatency(Outcomes these, Outcomes others, double normal) {
    double spread =
        (these.squaredDeviations()
                + others.squaredDeviations()
                + PRIOR_OBSERVATIONS * PRIOR_VARIANCE)
            / (Math.max(0, these.observations() + others.observations() - 2) + PRIOR_OBSERVATIONS);
    double variance = spread / these.observations() + spread / others.observations() + POD_VARIANCE;
    double difference = these.mean(Effect.LATENCY) - others.mean(Effect.LATENCY) - normal;
    double slowdown = Math.max(SLOWDOWN_MIN, difference);
    return slowdown * (difference - slowdown / 2) / variance;
  }

  private static double ofErrors(Outcomes these, Outcomes others, double normal) {
    Outcomes all = these.plus(others, 1);
    double share = these.requests() / all.requests();
    double common = Math.max(0, all.mean(Effect.ERRORS) - share * normal);
    double healthy = binomial(these, common + normal) + binomial(others, common);
    double elsewhere = Math.min(common, others.mean(Effect.ERRORS));
    double raised =
        Math.max(these.mean(Effect.ERRORS), 1.5 * (elsewhere + normal) + ERROR_RISE_MIN);
    return (binomial(these, raised) + binomial(others, elsewhere) - healthy)
        / all.errorDispersion();
  }

  /** The log-likelihood of the errors, if each request fails with a probability. */
  private static double binomial(Outcomes outcomes, double probability) {
    double bounded = Math.clamp(probability, 1e-6, 1 - 1e-6);
    double ratio = outcomes.mean(Effect.ERRORS);
    return outcomes.requests()
        * (ratio * StrictMath.log(bounded) + (1 - ratio) * StrictMath.log1p(-bounded));
  }
}
