package io.heliograph.regex;

import java.util.Arrays;

/**
 * A nondeterministic automaton over the bytes of UTF-8 text: steps that lead to others.
 *
 * <p>A thread that waits in a step which takes a code point has a place within that code point too:
 * a state of the {@link Utf8Automaton}. So a step stays one step, however many byte strings its
 * class has, and counted repetitions of large classes stay small. Immutable.
 */
final class Program {

  /** The operation of a step; its argument is in parentheses. */
  enum Kind {
    /** Takes one code point (start state of its class). */
    TAKE,
    /** Goes on at two steps (the other one). */
    FORK,
    /** Goes on if a condition holds (its index in {@link Condition#ALL}). */
    CHECK,
    /** Is the end of a match. */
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
   * @param endsAnywhere whether any text may follow a match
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

  /** Where a code point is after one more byte: a state, or whether it is accepted or refused. */
  int follow(int state, int value) {
    int[] ranges = utf8[state];
    int at = 0;
    while (ranges[at] < value) {
      at += 2;
    }
    return ranges[at + 1];
  }

  /** For each byte the number of its class; bytes of a class are the same to every step. */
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
