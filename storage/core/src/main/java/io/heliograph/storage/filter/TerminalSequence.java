package io.heliograph.storage.filter;

/** Sequences by which programs colour their text in a terminal (ECMA-48). */
public final class TerminalSequence {

  /** Every sequence begins with it. */
  public static final byte ESCAPE = 0x1b;

  private static final byte BELL = 7;

  private TerminalSequence() {}

  /** Where the sequence ends whose {@link #ESCAPE} is at {@code from}. */
  public static int end(byte[] text, int from, int to) {
    int next = from + 1;
    if (next == to) {
      return to;
    }
    return switch (text[next]) {
      case '[' -> endOfControl(text, next + 1, to);
      case ']' -> endOfCommand(text, next + 1, to);
      // Another set of characters, which the next letter names.
      case '(', ')' -> Math.min(next + 2, to);
      default -> next + 1;
    };
  }

  /** Whether the sequence is a colour or the like, which stands within words, too. */
  static boolean isWithinText(byte[] text, int from, int to) {
    return from + 1 < to && "[()".indexOf(text[from + 1]) >= 0;
  }

  /** Parameters, then one letter or sign that says what to do. */
  private static int endOfControl(byte[] text, int from, int to) {
    int at = endOfParameters(text, from, to);
    return at < to && isLast(text[at]) ? at + 1 : at;
  }

  private static int endOfParameters(byte[] text, int from, int to) {
    int at = from;
    while (at < to && "0123456789;:?".indexOf(text[at]) >= 0) {
      at++;
    }
    return at;
  }

  private static boolean isLast(byte letter) {
    return letter >= '@' && letter <= '~';
  }

  /**
   * Where a sequence within text would end if its begin were before this piece of it; 0 if none
   * can.
   */
  static int endOfRest(byte[] text, int to) {
    int at = 0;
    while (at < to && "[()".indexOf(text[at]) >= 0) {
      at++;
    }
    at = endOfParameters(text, at, to);
    if (at == to) {
      return to;
    }
    return isLast(text[at]) ? at + 1 : 0;
  }

  /** Such as a link: a text up to the bell or the next sequence. One without an end is none. */
  private static int endOfCommand(byte[] text, int from, int to) {
    int at = from;
    while (at < to && text[at] != BELL && text[at] != ESCAPE) {
      at++;
    }
    if (at == to) {
      return from;
    }
    return text[at] == BELL ? at + 1 : Math.min(at + 2, to);
  }
}
