package io.heliograph.storage.page;

/** Finds the rank of single rows in a set, in constant time. The set must not change. */
public final class RowRanks {

  /** The rank of a row that is not in the set. */
  public static final int ABSENT = -1;

  private final long[] words;

  /** For each word, the number of rows in the words before it. */
  private final int[] before;

  public RowRanks(RowSet rows) {
    words = rows.words();
    before = new int[words.length];
    for (int index = 1; index < words.length; index++) {
      before[index] = before[index - 1] + Long.bitCount(words[index - 1]);
    }
  }

  /** The number of rows of the set before this one, or {@link #ABSENT}. */
  public int of(int row) {
    long word = words[row >>> 6];
    long bit = 1L << row;
    return (word & bit) == 0 ? ABSENT : before[row >>> 6] + Long.bitCount(word & (bit - 1));
  }
}
