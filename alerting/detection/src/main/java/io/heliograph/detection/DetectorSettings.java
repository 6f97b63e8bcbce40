package io.heliograph.detection;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * A detector's settings. Deviations are measured in standard deviations from the baseline.
 *
 * @param aloneDeviations the deviation at which one signal causes an alert
 * @param togetherDeviations the deviation at which two signals together cause an alert
 * @param deployMultiplier the threshold multiplier in the first five minutes of a new version
 * @param stepDeviations the most that a single step can add, so that a brief spike causes no alert
 * @param alertSteps the number of steps that the evidence must last; one less if it has built up
 * @param learningSeconds the training time, in which an operation alerts only for gross failures
 * @param maxOperations the maximum number of modelled operations; the busiest have priority
 */
public record DetectorSettings(
    double aloneDeviations,
    double togetherDeviations,
    double deployMultiplier,
    double stepDeviations,
    int alertSteps,
    int learningSeconds,
    int maxOperations) {

  /** Measured in {@code evaluation/results/detection.md}. */
  public static final DetectorSettings STANDARD =
      new DetectorSettings(5.8, 4.4, 2, 2.5, 2, 24 * 3_600, 20_000);

  private static final String STANDARD_TEXT = "standard";

  public DetectorSettings {
    requirePositive("aloneDeviations", aloneDeviations);
    requirePositive("togetherDeviations", togetherDeviations);
    requirePositive("deployMultiplier", deployMultiplier);
    requirePositive("stepDeviations", stepDeviations);
    requirePositive("alertSteps", alertSteps);
    requirePositive("maxOperations", maxOperations);
  }

  /**
   * Parses overrides of the standard settings.
   *
   * @param text the overrides, such as {@code alone=5,together=3.8,steps=1}, or {@code standard}
   * @throws IllegalArgumentException with the invalid value and the expected format
   */
  public static DetectorSettings parse(String text) {
    DetectorSettings settings = STANDARD;
    for (String part : text.equals(STANDARD_TEXT) ? new String[0] : text.split(",", -1)) {
      try {
        settings = settings.with(part);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "'" + part + "' (expected: alone=N, together=N or steps=N, separated by commas)", e);
      }
    }
    return settings;
  }

  private DetectorSettings with(String part) {
    int valueAt = part.indexOf('=') + 1;
    String value = part.substring(valueAt);
    return switch (part.substring(0, valueAt)) {
      case "alone=" -> with(Double.parseDouble(value), togetherDeviations, alertSteps);
      case "together=" -> with(aloneDeviations, Double.parseDouble(value), alertSteps);
      case "steps=" -> with(aloneDeviations, togetherDeviations, Integer.parseInt(value));
      default -> throw new IllegalArgumentException(part);
    };
  }

  /** Formats these settings in the syntax of {@link #parse}. */
  public String text() {
    List<String> parts = new ArrayList<>();
    if (aloneDeviations != STANDARD.aloneDeviations) {
      parts.add("alone=" + number(aloneDeviations));
    }
    if (togetherDeviations != STANDARD.togetherDeviations) {
      parts.add("together=" + number(togetherDeviations));
    }
    if (alertSteps != STANDARD.alertSteps) {
      parts.add("steps=" + alertSteps);
    }
    return parts.isEmpty() ? STANDARD_TEXT : String.join(",", parts);
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  private DetectorSettings with(double alone, double together, int steps) {
    return new DetectorSettings(
        alone, together, deployMultiplier, stepDeviations, steps, learningSeconds, maxOperations);
  }

  private static void requirePositive(String name, double value) {
    if (!(value > 0 && value < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException(name + ": " + value + " (expected: more than 0)");
    }
  }
}
