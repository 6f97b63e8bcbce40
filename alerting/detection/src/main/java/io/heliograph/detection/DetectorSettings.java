package io.heliograph.detection;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * A detector's settings. Deviations are in standard deviations of the usual values.
 *
 * @param aloneDeviations of one signal that are worth an alert
 * @param togetherDeviations that two signals must both have to be worth one
 * @param deployPatience by how much more there must be in the first five minutes of a version
 * @param stepDeviations the most that a single step can add, so that a blip alerts nobody
 * @param alertSteps that evidence must last for
 * @param learningSeconds that an operation is only learned about before it can alert
 * @param maxOperations that are learned about, the busiest first
 */
public record DetectorSettings(
    double aloneDeviations,
    double togetherDeviations,
    double deployPatience,
    double stepDeviations,
    int alertSteps,
    int learningSeconds,
    int maxOperations) {

  /** Measured in {@code bench/results/detection.md}. */
  public static final DetectorSettings STANDARD =
      new DetectorSettings(5.8, 4.4, 2, 2.5, 2, 20 * 3_600, 10_000);

  private static final String STANDARD_TEXT = "standard";

  public DetectorSettings {
    requirePositive("aloneDeviations", aloneDeviations);
    requirePositive("togetherDeviations", togetherDeviations);
    requirePositive("deployPatience", deployPatience);
    requirePositive("stepDeviations", stepDeviations);
    requirePositive("alertSteps", alertSteps);
    requirePositive("maxOperations", maxOperations);
  }

  /**
   * The standard ones with some changed.
   *
   * @param text such as {@code alone=5,together=3.8,steps=1}, or {@code standard}
   * @throws IllegalArgumentException with the wrong value and the expected one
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

  /** The text that {@link #parse} reads as these settings. */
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
        alone, together, deployPatience, stepDeviations, steps, learningSeconds, maxOperations);
  }

  private static void requirePositive(String name, double value) {
    if (!(value > 0 && value < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException(name + ": " + value + " (expected: more than 0)");
    }
  }
}
