package io.heliograph.alertingruntime.detection;

import io.heliograph.api.v1.ModelScore;
import java.util.Locale;

/**
 * Whether a candidate is worse than the present model. Labelled incidents are rare and independent,
 * so their number varies by its square root, whose own variance is a quarter.
 */
record Comparison(ModelScore present, ModelScore candidate) {

  /** Standard deviations that chance reaches in 5 of 100 comparisons of models that are alike. */
  private static final double CHANCE = 1.645;

  /** The z-score for a power of 80 %: a worse model is noticed in 80 of 100 comparisons. */
  private static final double CERTAINTY = 0.842;

  /** Twice as many false alerts, or half of the problems, are worth noticing. */
  private static final double DIFFERENCE = 2;

  /** Labelled incidents of each model that show such a difference: about 18. */
  private static final double LABELS_NEEDED =
      Math.pow((CHANCE + CERTAINTY) / (Math.sqrt(DIFFERENCE) - 1), 2) / 2;

  /** Makes small numbers vary like larger ones. */
  private static final double SMALL = 0.375;

  /**
   * Weeks in which the present model has as many labelled incidents as are needed. It is taken to
   * have one a service and week until it shows another rate.
   */
  double serviceWeeksNeeded() {
    double labels = (double) present.getConfirmedCount() + present.getNoiseCount();
    return LABELS_NEEDED * (present.getServiceWeeks() + 1) / (labels + 1);
  }

  boolean isDecided() {
    return Math.min(present.getServiceWeeks(), candidate.getServiceWeeks()) >= serviceWeeksNeeded();
  }

  /** Whether it has more false alerts, or finds fewer problems, than chance explains. */
  boolean isWorse() {
    double weeks = candidate.getServiceWeeks() / present.getServiceWeeks();
    return weeks > 0
        && weeks < Double.POSITIVE_INFINITY
        && (isMore(candidate.getNoiseCount(), present.getNoiseCount(), weeks)
            || isMore(present.getConfirmedCount(), candidate.getConfirmedCount(), 1 / weeks));
  }

  /**
   * @param times how many times longer the first was counted
   */
  private static boolean isMore(int first, int second, double times) {
    double difference = Math.sqrt(first + SMALL) - Math.sqrt((second + SMALL) * times);
    return difference > CHANCE * Math.sqrt((1 + times) / 4);
  }

  /** Both models' numbers, for people. */
  String figures() {
    return "on trial "
        + figures(candidate)
        + "; present "
        + figures(present)
        + String.format(Locale.ROOT, "; a verdict needs %.1f", serviceWeeksNeeded());
  }

  private static String figures(ModelScore score) {
    return String.format(
        Locale.ROOT,
        "%d problems and %d false alerts in %.1f service weeks",
        score.getConfirmedCount(),
        score.getNoiseCount(),
        score.getServiceWeeks());
  }
}
