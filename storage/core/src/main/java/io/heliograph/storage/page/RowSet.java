package io.heliograph.storage.page;

import static com.google.common.base.Preconditions.checkArgument;
import static java.util.Objects.checkFromToIndex;
import static java.util.Objects.checkIndex;

import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * A fixed-size bit set of rows or values, such as the result of a filter on a page. Confined to one
 * thread.
 */
public final class RowSet {

  /** A set with fewer than one in this many rows is sparse. */
  private static final int SPARSE_DIVISOR = 16;

  private final long[] words;
  private final int size;

  private RowSet(long[] words, int size) {
    this.words = words;
    this.size = size;
  }

  /** The empty set out of {@code size} rows. */
  public static RowSet none(int size) {
    return new RowSet(new long[(size + 63) >>> 6], size);
  }

  /** The set of all {@code size} rows. */
  public static RowSet all(int size) {
    RowSet set = none(size);
    set.add(0, size);
    return set;
  }

  /** A new set with the same rows. */
  public RowSet copy() {
    return new RowSet(words.clone(), size);
  }

  /** The backing array, with row {@code i} in bit {@code i % 64} of word {@code i / 64}. */
  long[] words() {
    return words;
  }

  /** The total number of rows, whether in the set or not. */
  public int size() {
    return size;
  }

  public boolean contains(int row) {
    checkIndex(row, size);
    return ((words[row >>> 6] >>> row) & 1) != 0;
  }

  /**
   * Finds the positions of the numbers that are in this set.
   *
   * @param positions receives the positions
   * @param first the position of the first number, a multiple of 64
   */
  void findIn(long[] numbers, int count, RowSet positions, int first) {
    for (int from = 0; from < count; from += Long.SIZE) {
      long word = 0;
      for (int i = Math.min(count, from + Long.SIZE) - 1; i >= from; i--) {
        int number = (int) numbers[i];
        word = (word << 1) | ((words[number >>> 6] >>> number) & 1);
      }
      positions.words[(first + from) >>> 6] = word;
    }
  }

  /** Like {@link #findIn}, for the numbers in {@code [min, max]}, which must not be empty. */
  static void findBetween(
      long min, long max, long[] numbers, int count, RowSet positions, int first) {
    long width = max - min + Long.MIN_VALUE;
    for (int from = 0; from < count; from += Long.SIZE) {
      long word = 0;
      for (int i = Math.min(count, from + Long.SIZE) - 1; i >= from; i--) {
        word = (word << 1) | (numbers[i] - min + Long.MIN_VALUE <= width ? 1 : 0);
      }
      positions.words[(first + from) >>> 6] = word;
    }
  }

  public void add(int row) {
    checkIndex(row, size);
    words[row >>> 6] |= 1L << row;
  }

  /** Adds the rows from {@code from}, inclusive, to {@code to}, exclusive. */
  public void add(int from, int to) {
    checkFromToIndex(from, to, size);
    if (from == to) {
      return;
    }
    int first = from >>> 6;
    int last = (to - 1) >>> 6;
    if (first == last) {
      words[first] |= (-1L << from) & (-1L >>> -to);
    } else {
      words[first] |= -1L << from;
      Arrays.fill(words, first + 1, last, -1L);
      words[last] |= -1L >>> -to;
    }
  }

  public void remove(int row) {
    checkIndex(row, size);
    words[row >>> 6] &= ~(1L << row);
  }

  public int count() {
    int count = 0;
    for (long word : words) {
      count += Long.bitCount(word);
    }
    return count;
  }

  public boolean isEmpty() {
    for (long word : words) {
      if (word != 0) {
        return false;
      }
    }
    return true;
  }

  /** Whether every row is in the set. */
  public boolean isFull() {
    for (int index = 0; index < size >>> 6; index++) {
      if (words[index] != -1L) {
        return false;
      }
    }
    return (size & 63) == 0 || words[size >>> 6] == (1L << size) - 1;
  }

  /** The first row at or above {@code from} in the set, or -1. */
  public int next(int from) {
    if (from >= size) {
      return -1;
    }
    int index = from >>> 6;
    long word = words[index] & (-1L << from);
    while (word == 0) {
      if (++index == words.length) {
        return -1;
      }
      word = words[index];
    }
    return (index << 6) + Long.numberOfTrailingZeros(word);
  }

  /** The rows in ascending order. */
  public int[] toArray() {
    int[] rows = new int[count()];
    if (rows.length == size) {
      for (int row = 0; row < rows.length; row++) {
        rows[row] = row;
      }
      return rows;
    }
    int found = 0;
    for (int index = 0; index < words.length; index++) {
      for (long remaining = words[index]; remaining != 0; remaining &= remaining - 1) {
        rows[found++] = (index << 6) + Long.numberOfTrailingZeros(remaining);
      }
    }
    return rows;
  }

  /**
   * Whether the set is so small that checking its rows individually is cheaper than a full scan.
   */
  public boolean isSparse() {
    return count() < size / SPARSE_DIVISOR;
  }

  /** The rows of this set for which a condition holds. */
  public RowSet where(IntPredicate condition) {
    RowSet chosen = none(size);
    for (int index = 0; index < words.length; index++) {
      long chosenHere = 0;
      for (long remaining = words[index]; remaining != 0; remaining &= remaining - 1) {
        int row = (index << 6) + Long.numberOfTrailingZeros(remaining);
        chosenHere |= condition.test(row) ? Long.lowestOneBit(remaining) : 0;
      }
      chosen.words[index] = chosenHere;
    }
    return chosen;
  }

  /**
   * Selects the rows of this set whose ranks are in another set. The first row has rank 0.
   *
   * @param ranks a set whose size is the number of rows in this set
   */
  public RowSet ranked(RowSet ranks) {
    RowSet chosen = none(size);
    int rank = 0;
    for (int index = 0; index < words.length; index++) {
      chosen.words[index] = Long.expand(ranks.from(rank), words[index]);
      rank += Long.bitCount(words[index]);
    }
    return chosen;
  }

  /** The inverse of {@link #ranked}: the ranks in this set of its rows that are in another one. */
  public RowSet ranksOf(RowSet rows) {
    checkSameSize(rows);
    RowSet ranks = none(count());
    int rank = 0;
    for (int index = 0; index < words.length; index++) {
      long chosen = Long.compress(rows.words[index], words[index]);
      if (chosen != 0) {
        ranks.words[rank >>> 6] |= chosen << rank;
        if ((rank & 63) != 0 && chosen >>> -rank != 0) {
          ranks.words[(rank >>> 6) + 1] |= chosen >>> -rank;
        }
      }
      rank += Long.bitCount(words[index]);
    }
    return ranks;
  }

  /** The 64 bits starting at {@code first}. */
  private long from(int first) {
    int index = first >>> 6;
    long low = index < words.length ? words[index] >>> first : 0;
    boolean isSplit = (first & 63) != 0 && index + 1 < words.length;
    return isSplit ? low | (words[index + 1] << -first) : low;
  }

  /** Keeps the rows that are also in {@code other}. */
  public void and(RowSet other) {
    checkSameSize(other);
    for (int i = 0; i < words.length; i++) {
      words[i] &= other.words[i];
    }
  }

  /** Removes the rows of {@code other}. */
  public void andNot(RowSet other) {
    checkSameSize(other);
    for (int i = 0; i < words.length; i++) {
      words[i] &= ~other.words[i];
    }
  }

  /** Adds the rows of {@code other}. */
  public void or(RowSet other) {
    checkSameSize(other);
    for (int i = 0; i < words.length; i++) {
      words[i] |= other.words[i];
    }
  }

  /** Replaces the set by its complement. */
  public void flip() {
    for (int i = 0; i < words.length; i++) {
      words[i] = ~words[i];
    }
    if ((size & 63) != 0) {
      words[words.length - 1] &= (1L << size) - 1;
    }
  }

  private void checkSameSize(RowSet other) {
    checkArgument(size == other.size, "wrong row set size: %s (expected: %s)", other.size, size);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RowSet that && size == that.size && Arrays.equals(words, that.words);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(words);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("{");
    for (int row = next(0); row >= 0; row = next(row + 1)) {
      text.append(text.length() > 1 ? ", " : "").append(row);
    }
    return text.append("} of ").append(size).toString();
  }
}
