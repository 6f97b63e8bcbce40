package io.heliograph.regex;

/** Reads a pattern code point by code point. Confined to one thread. */
final class PatternReader {

  private static final int END = -1;

  /** The number of pattern characters that an error message shows. */
  private static final int SHOWN = 20;

  private final String pattern;
  private int at;

  PatternReader(String pattern) {
    this.pattern = pattern;
  }

  boolean hasNext() {
    return at < pattern.length();
  }

  int position() {
    return at;
  }

  void goTo(int position) {
    at = position;
  }

  /** The next code point, or -1 at the end. */
  int peek() {
    return hasNext() ? pattern.codePointAt(at) : END;
  }

  int codePointAt(int position) {
    return pattern.codePointAt(position);
  }

  /** Consumes the next code point; -1 at the end. */
  int next() {
    int next = peek();
    at += next == END ? 0 : Character.charCount(next);
    return next;
  }

  /** Consumes {@code expected} if it is next. */
  boolean take(String expected) {
    boolean isNext = pattern.startsWith(expected, at);
    at += isNext ? expected.length() : 0;
    return isNext;
  }

  /** Whether {@code text} occurs in the rest of the pattern. */
  boolean has(String text) {
    return pattern.indexOf(text, at) >= 0;
  }

  /**
   * Consumes everything through {@code end}, and returns the part before it.
   *
   * @param expected the description for the error message if there is no such end
   */
  String until(String end, String expected) {
    int to = pattern.indexOf(end, at);
    if (to < 0) {
      throw error(at, expected);
    }
    String taken = pattern.substring(at, to);
    at = to + end.length();
    return taken;
  }

  /** Consumes everything through the given end or, if there is none, the rest of the pattern. */
  String readThrough(String end) {
    int to = pattern.indexOf(end, at);
    String taken = pattern.substring(at, to < 0 ? pattern.length() : to);
    at += taken.length() + (to < 0 ? 0 : end.length());
    return taken;
  }

  IllegalArgumentException error(int position, String expected) {
    String rest = pattern.substring(position);
    String shown =
        rest.isEmpty() ? "end" : rest.length() > SHOWN ? rest.substring(0, SHOWN) + "..." : rest;
    return new IllegalArgumentException(
        "regular expression, position "
            + position
            + ": "
            + shown
            + " (expected: "
            + expected
            + ")");
  }
}
