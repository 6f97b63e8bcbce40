package io.heliograph.regex;

import java.util.BitSet;

/**
 * Finds the positions in ASCII input where a match can start, from the bytes allowed at the first
 * positions of a match. Immutable.
 */
final class MatchStartFinder {

  /*
   * A window of that many positions slides over the input and is read backwards. As soon as no
   * match that starts in the window can contain the bytes read, the window skips past them, so most
   * of the input is never read. Each remaining candidate start is one bit. This is BNDM: Navarro
   * and Raffinot, "Fast and flexible string matching by combining bit-parallelism and suffix
   * automata".
   */

  private static final int ASCII = 0x80;
  private static final int LENGTH_MAX = 16;

  /** A shorter window is not selective enough to be useful. */
  private static final int LENGTH_MIN = 3;

  /** With more steps than this at one position, nearly every byte is allowed there. */
  private static final int STEPS_MAX = 64;

  /** For expressions whose prefix is not selective enough. */
  static final MatchStartFinder UNKNOWN = new MatchStartFinder(new int[0], 0);

  /**
   * For each byte, the positions at which it can occur, with the first position as the highest bit.
   */
  private final int[] positions;

  private final int length;

  private MatchStartFinder(int[] positions, int length) {
    this.positions = positions;
    this.length = length;
  }

  /** For a program with a leading match-anything loop, finds where the rest can start. */
  static MatchStartFinder afterFirstLoop(Program program) {
    int[] positions = new int[ASCII];
    BitSet steps = new BitSet();
    reach(program, program.argument(program.start()), steps);
    int length = 0;
    while (length < LENGTH_MAX && !steps.get(Program.MATCH) && steps.cardinality() <= STEPS_MAX) {
      BitSet next = new BitSet();
      for (int step = steps.nextSetBit(0); step >= 0; step = steps.nextSetBit(step + 1)) {
        switch (program.kind(step)) {
          case TAKE -> {
            if (take(program, program.argument(step), positions, 1 << length)) {
              reach(program, program.next(step), next);
            }
          }
          // An assertion depends on the byte before a match, which a window does not see.
          case CHECK -> {
            return UNKNOWN;
          }
          case FORK, MATCH -> {}
        }
      }
      steps = next;
      length++;
    }
    return length < LENGTH_MIN
        ? UNKNOWN
        : new MatchStartFinder(reversed(positions, length), length);
  }

  /** Records the ASCII bytes that a step accepts; returns false if there are none. */
  private static boolean take(Program program, int utf8State, int[] positions, int position) {
    boolean isAny = false;
    for (int value = 0; value < ASCII; value++) {
      if (program.follow(utf8State, value) == Utf8Automaton.ACCEPTED) {
        positions[value] |= position;
        isAny = true;
      }
    }
    return isAny;
  }

  private static void reach(Program program, int first, BitSet steps) {
    int step = first;
    while (!steps.get(step)) {
      steps.set(step);
      if (program.kind(step) != Program.Kind.FORK) {
        return;
      }
      // Follow chains of forks iteratively, so that recursion is only as deep as group nesting.
      reach(program, program.next(step), steps);
      step = program.argument(step);
    }
  }

  private static int[] reversed(int[] positions, int length) {
    int[] reversed = new int[positions.length];
    for (int value = 0; value < positions.length; value++) {
      reversed[value] = Integer.reverse(positions[value]) >>> (Integer.SIZE - length);
    }
    return reversed;
  }

  /**
   * The first position within {@code data[from, to)} where a match can begin; {@code to} if none.
   */
  int next(byte[] data, int from, int to) {
    int first = 1 << (length - 1);
    int begin = from;
    while (begin + length <= to) {
      // Test two bytes at once: one rarely rules out a match, and a branch costs more than a byte.
      int at = length - 2;
      int candidates = (positions[data[begin + at + 1]] << 1) & positions[data[begin + at]];
      int shift = length - 1;
      while (candidates != 0) {
        if ((candidates & first) != 0) {
          if (at == 0) {
            return begin;
          }
          shift = at;
        }
        at--;
        candidates = (candidates << 1) & positions[data[begin + at]];
      }
      begin += shift;
    }
    return to;
  }

  /** Whether {@link #next} is usable: the input is ASCII and the prefix is selective. */
  boolean areKnownIn(byte[] data, int from, int to) {
    return length > 0 && ByteSearch.isAscii(data, from, to);
  }
}
