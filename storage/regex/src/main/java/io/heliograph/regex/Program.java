package io.heliograph.regex;

import java.util.Arrays;

/**
 * A nondeterministic automaton over UTF-8 bytes, as a graph of steps.
 *
 * <p>An automaton thread in a step that consumes a code point also has a position within that code
 * point: a state of the {@link Utf8Automaton}. A character class is therefore one step, however
 * many byte sequences it has, and counted repetitions of large classes stay small. Immutable.
 */
final class Program {

  /** The operation of a step; its argument is in parentheses. */
  enum Kind {
    /** Consumes one code point (start state of its class). */
    TAKE,
    /** Continues at two steps (the second step). */
    FORK,
    /** Continues if a condition holds (its index in {@link Condition#ALL}). */
    CHECK,
    /** Ends a match. */
    MATCH
  }

  /** The number of the only step of kind {@link Kind#MATCH}. */
  static final int MATCH = 0;

  private final Kind[] kinds;
  private final int[] arguments;
  private final int[] next;
  private final int[][] utf8;
  private final int start;
  private final boolean endsAnywhere;

  /**
   * @param utf8 {@link Utf8Automaton#states()}
   * @param endsAnywhere whether arbitrary input may follow a match
   */
  Program(
      Kind[] kinds, int[] arguments, int[] next, int[][] utf8, int start, boolean endsAnywhere) {
    this.kinds = kinds;
    this.arguments = arguments;
    this.next = next;
    this.utf8 = utf8;
    this.start = start;
    this.endsAnywhere = endsAnywhere;
  }

  /** Memory that the program and two sets of threads take. */
  long sizeBytes() {
    long bytes = kinds.length * (3L * Integer.BYTES + 2 * ThreadSet.STEP_BYTES);
    for (int[] ranges : utf8) {
      bytes += (long) ranges.length * Integer.BYTES;
    }
    return bytes;
  }

  int size() {
    return kinds.length;
  }

  int start() {
    return start;
  }

  boolean endsAnywhere() {
    return endsAnywhere;
  }

  Kind kind(int step) {
    return kinds[step];
  }

  int argument(int step) {
    return arguments[step];
  }

  int next(int step) {
    return next[step];
  }

  Condition condition(int step) {
    return Condition.ALL.get(arguments[step]);
  }

  /** The UTF-8 state after one more byte, or the marker for an accepted or rejected code point. */
  int follow(int state, int value) {
    int[] ranges = utf8[state];
    int at = 0;
    while (ranges[at] < value) {
      at += 2;
    }
    return ranges[at + 1];
  }

  /** Maps each byte to its equivalence class. No step distinguishes the bytes of one class. */
  int[] byteClasses() {
    boolean[] isLast = new boolean[256];
    for (int[] ranges : utf8) {
      for (int i = 0; i < ranges.length; i += 2) {
        isLast[ranges[i]] = true;
      }
    }
    if (Arrays.asList(kinds).contains(Kind.CHECK)) {
      for (int value = 0; value < 255; value++) {
        isLast[value] |= Condition.sideOf(value) != Condition.sideOf(value + 1);
      }
    }
    int[] classes = new int[256];
    for (int value = 1; value < 256; value++) {
      classes[value] = classes[value - 1] + (isLast[value - 1] ? 1 : 0);
    }
    return classes;
  }
}
