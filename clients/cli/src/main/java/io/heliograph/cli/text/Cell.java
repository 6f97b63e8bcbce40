package io.heliograph.cli.text;

/**
 * Measures, truncates and pads text for a terminal, where a character is 0, 1 or 2 columns wide.
 */
public final class Cell {

  /** The first and last code points of the ranges whose characters are two columns wide. */
  private static final int[][] WIDE = {
    {0x1100, 0x115F},
    {0x2E80, 0xA4CF},
    {0xAC00, 0xD7A3},
    {0xF900, 0xFAFF},
    {0xFE30, 0xFE6F},
    {0xFF00, 0xFF60},
    {0xFFE0, 0xFFE6},
    {0x1F300, 0x1FAFF},
    {0x20000, 0x3FFFD}
  };

  private Cell() {}

  /** Returns the display width of {@code text}. */
  public static int columns(String text) {
    return text.codePoints().map(Cell::columns).sum();
  }

  private static int columns(int codePoint) {
    int type = Character.getType(codePoint);
    if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
      return 0;
    }
    for (int[] block : WIDE) {
      if (codePoint >= block[0] && codePoint <= block[1]) {
        return 2;
      }
    }
    // Some emoji, such as U+2705, lie between narrow symbols.
    return Character.isBmpCodePoint(codePoint) && Character.isEmojiPresentation(codePoint) ? 2 : 1;
  }

  /** Truncates {@code text} to at most {@code columns}, ending with an ellipsis if truncated. */
  public static String cut(String text, int columns) {
    if (columns(text) <= columns) {
      return text;
    }
    StringBuilder kept = new StringBuilder();
    int remaining = columns - 1;
    for (int codePoint : text.codePoints().toArray()) {
      remaining -= columns(codePoint);
      if (remaining < 0) {
        break;
      }
      kept.appendCodePoint(codePoint);
    }
    return kept + "…";
  }

  /** Left-aligns text by truncating it or appending spaces. */
  public static String left(String text, int columns) {
    String kept = cut(text, columns);
    return kept + " ".repeat(columns - columns(kept));
  }

  /** Right-aligns text by truncating it or prepending spaces. */
  public static String right(String text, int columns) {
    String kept = cut(text, columns);
    return " ".repeat(columns - columns(kept)) + kept;
  }
}
