package io.heliograph.alerting.template;

/** Shortens the texts of alerts and notifications. */
public final class Truncation {

  private Truncation() {}

  /** A text of at most so many chars, which ends in an ellipsis if it was longer. */
  public static String of(String text, int lengthMax) {
    if (text.length() <= lengthMax) {
      return text;
    }
    int end = lengthMax - (Character.isLowSurrogate(text.charAt(lengthMax - 1)) ? 2 : 1);
    return text.substring(0, end) + "…";
  }
}
