package io.heliograph.storage.page.codec;

import java.util.Arrays;

/**
 * The positions of a column's small numbers, sorted by number. A filter then visits only the
 * positions that match, or only the others, whichever are fewer. Immutable.
 */
final class PositionIndex {

  /** Positions are stored in 16 bits. */
  static final int COUNT_MAX = 1 << Character.SIZE;

  /** For each number, where its positions start; followed by the count. */
  private final int[] starts;

  private final char[] positions;

  /**
   * @param numbers at most {@link #COUNT_MAX}, each at least 0 and less than {@code limit}
   */
  PositionIndex(long[] numbers, int limit) {
    starts = new int[limit + 1];
    for (long number : numbers) {
      starts[(int) number]++;
    }
    for (int number = 1; number <= limit; number++) {
      starts[number] += starts[number - 1];
    }
    positions = new char[numbers.length];
    for (int position = numbers.length - 1; position >= 0; position--) {
      positions[--starts[(int) numbers[position]]] = (char) position;
    }
  }

  static long sizeBytes(int count, int limit) {
    return (long) Character.BYTES * count + (long) Integer.BYTES * limit;
  }

  /**
   * Finds the positions of some numbers.
   *
   * @param flags 1 for each wanted number, 0 for the others
   * @param words receives one bit per position; all zero before
   */
  void find(byte[] flags, long[] words) {
    int matches = 0;
    for (int number = 0; number < flags.length; number++) {
      matches += flags[number] * (starts[number + 1] - starts[number]);
    }
    int visited = matches <= positions.length / 2 ? 1 : 0;
    if (visited == 0) {
      Arrays.fill(words, -1L);
      words[words.length - 1] >>>= -positions.length;
    }
    for (int number = 0; number < flags.length; number++) {
      if (flags[number] == visited) {
        flip(words, starts[number], starts[number + 1]);
      }
    }
  }

  private void flip(long[] words, int from, int to) {
    for (int i = from; i < to; i++) {
      words[positions[i] >>> 6] ^= 1L << positions[i];
    }
  }
}
