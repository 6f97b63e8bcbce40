package io.heliograph.storage.filter;

/** Parses terminal escape sequences (ECMA-48), such as colour codes. */
public final class TerminalSequence {

  /** The first byte of every sequence. */
  public static final byte ESCAPE = 0x1b;

  private static final byte BELL = 7;

  private TerminalSequence() {}

  /** Returns the end of the sequence whose {@link #ESCAPE} is at {@code from}. */
  public static int end(byte[] text, int from, int to) {
    int next = from + 1;
    if (next == to) {
      return to;
    }
    return switch (text[next]) {
      case '[' -> endOfControl(text, next + 1, to);
      case ']' -> endOfCommand(text, next + 1, to);
      // Selects a character set, named by the next letter.
      case '(', ')' -> Math.min(next + 2, to);
      default -> next + 1;
    };
  }

  /** Whether the sequence is a colour or similar code, which can also occur inside a word. */
  static boolean isWithinText(byte[] text, int from, int to) {
    return from + 1 < to && "[()".indexOf(text[from + 1]) >= 0;
  }

  /** A control sequence consists of parameters and one final character. */
  private static int endOfControl(byte[] text, int from, int to) {
    int at = endOfParameters(text, from, to);
    return at < to && isFinalByte(text[at]) ? at + 1 : at;
  }

  private static int endOfParameters(byte[] text, int from, int to) {
    int at = from;
    while (at < to && "0123456789;:?".indexOf(text[at]) >= 0) {
      at++;
    }
    return at;
  }

  private static boolean isFinalByte(byte letter) {
    return letter >= '@' && letter <= '~';
  }

  /**
   * Returns where an inline sequence would end if it had started before this fragment, or 0 if none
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
    return isFinalByte(text[at]) ? at + 1 : 0;
  }

  /**
   * A command, such as a hyperlink, runs to BEL or the next escape. An unterminated one is empty.
   */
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
