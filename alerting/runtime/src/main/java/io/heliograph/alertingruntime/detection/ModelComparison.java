package io.heliograph.alertingruntime.detection;

import io.heliograph.api.v1.ModelScore;
import java.util.Locale;

/**
 * Tests whether a candidate is worse than the active model. Labelled incidents are rare and
 * independent, so their counts are Poisson distributed, and the square root of a count has a
 * variance of about one quarter.
 */
record ModelComparison(ModelScore active, ModelScore candidate) {

  /** The z-score for a one-sided significance level of 5%. */
  private static final double Z_SIGNIFICANCE = 1.645;

  /** The z-score for a power of 80%: a worse model is noticed in 80% of comparisons. */
  private static final double Z_POWER = 0.842;

  /** The effect size to detect: twice the false alerts, or half the true positives. */
  private static final double EFFECT_SIZE = 2;

  /** The labelled incidents per model that are needed to detect that effect: about 18. */
  private static final double LABELS_NEEDED =
      Math.pow((Z_SIGNIFICANCE + Z_POWER) / (Math.sqrt(EFFECT_SIZE) - 1), 2) / 2;

  /** The constant of the Anscombe transform, which stabilizes the variance of small counts. */
  private static final double ANSCOMBE_OFFSET = 0.375;

  /**
   * The service-weeks that the active model needs to collect enough labelled incidents. The prior
   * is one incident per service per week.
   */
  double serviceWeeksNeeded() {
    double labels = (double) active.getConfirmedCount() + active.getNoiseCount();
    return LABELS_NEEDED * (active.getServiceWeeks() + 1) / (labels + 1);
  }

  boolean isDecided() {
    return Math.min(active.getServiceWeeks(), candidate.getServiceWeeks()) >= serviceWeeksNeeded();
  }

  /** Whether the candidate has significantly more false alerts or fewer true positives. */
  boolean isWorse() {
    double weeks = candidate.getServiceWeeks() / active.getServiceWeeks();
    return weeks > 0
        && weeks < Double.POSITIVE_INFINITY
        && (isMore(candidate.getNoiseCount(), active.getNoiseCount(), weeks)
            || isMore(active.getConfirmedCount(), candidate.getConfirmedCount(), 1 / weeks));
  }

  /**
   * @param exposureRatio the ratio of the first count's observation time to the second's
   */
  private static boolean isMore(int first, int second, double exposureRatio) {
    double difference =
        Math.sqrt(first + ANSCOMBE_OFFSET) - Math.sqrt((second + ANSCOMBE_OFFSET) * exposureRatio);
    return difference > Z_SIGNIFICANCE * Math.sqrt((1 + exposureRatio) / 4);
  }

  /** A human-readable summary of both models' results. */
  String figures() {
    return "candidate: "
        + figures(candidate)
        + "; active model: "
        + figures(active)
        + String.format(Locale.ROOT, "; a decision needs %.1f service-weeks", serviceWeeksNeeded());
  }

  private static String figures(ModelScore score) {
    return String.format(
        Locale.ROOT,
        "%d true positives and %d false alerts in %.1f service-weeks",
        score.getConfirmedCount(),
        score.getNoiseCount(),
        score.getServiceWeeks());
  }
}
