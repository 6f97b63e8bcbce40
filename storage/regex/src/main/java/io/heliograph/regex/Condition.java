package io.heliograph.regex;

import java.util.List;

/** The zero-width assertions, such as {@code ^}, {@code $} and {@code \b}. */
enum Condition {
  TEXT_BEGIN,
  TEXT_END,
  LINE_BEGIN,
  LINE_END,
  WORD_BOUNDARY,
  NO_WORD_BOUNDARY;

  static final List<Condition> ALL = List.of(values());

  /*
   * The kinds of byte that a condition can see before and after its position. They are ints because
   * they are part of the automaton's states.
   */

  /** The start or end of the input. */
  static final int NOTHING = 0;

  static final int LINE_FEED = 1;

  /** An ASCII letter, a digit or an underscore. */
  static final int WORD = 2;

  static final int OTHER = 3;

  static int sideOf(int value) {
    if (value == '\n') {
      return LINE_FEED;
    }
    return (value >= 'a' && value <= 'z')
            || (value >= 'A' && value <= 'Z')
            || (value >= '0' && value <= '9')
            || value == '_'
        ? WORD
        : OTHER;
  }

  boolean holds(int before, int after) {
    return switch (this) {
      case TEXT_BEGIN -> before == NOTHING;
      case TEXT_END -> after == NOTHING;
      case LINE_BEGIN -> before <= LINE_FEED;
      case LINE_END -> after <= LINE_FEED;
      case WORD_BOUNDARY -> (before == WORD) != (after == WORD);
      case NO_WORD_BOUNDARY -> (before == WORD) == (after == WORD);
    };
  }
}
