package io.heliograph.base.text;

/** Truncates text of any length. Lengths are in code points, so no character is split. */
public final class ShortText {

  private ShortText() {}

  /** The start of a text. */
  public static String prefix(String text, int lengthMax) {
    return text.codePointCount(0, text.length()) <= lengthMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, lengthMax));
  }

  /** The start of a text, followed by an ellipsis if the text is longer. */
  public static String of(String text, int lengthMax) {
    String prefix = prefix(text, lengthMax);
    return prefix.length() == text.length() ? text : prefix + "…";
  }
}
