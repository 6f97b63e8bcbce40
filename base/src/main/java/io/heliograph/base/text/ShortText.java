package io.heliograph.base.text;

/** Truncates text of any length. Lengths are in code points, so no character is split. */
public final class ShortText {

  private ShortText() {}

  /** The start of a text. */
  public static String prefix(String text, int lengthMax) {
    int end = 0;
    for (int left = lengthMax; left > 0 && end < text.length(); left--) {
      end += Character.charCount(text.codePointAt(end));
    }
    return text.substring(0, end);
  }

  /** The start of a text, followed by an ellipsis if the text is longer. */
  public static String of(String text, int lengthMax) {
    String prefix = prefix(text, lengthMax);
    return prefix.length() == text.length() ? text : prefix + "…";
  }
}
