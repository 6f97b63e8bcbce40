package io.heliograph.storage.page;

import java.util.Arrays;
import java.util.OptionalInt;

/**
 * A non-negative code for each row, such as the number of its value in a dictionary. The codes stay
 * in the page's encoding, and only those of the requested rows are decoded. Confined to the thread
 * that reads the page.
 */
public sealed interface RowCodes {

  /** The code of a row without a value. */
  int NONE = 0;

  /** Wraps the code of each row. The array must not be modified afterwards. */
  static RowCodes of(int[] byRow) {
    return new Plain(byRow);
  }

  /** Row {@code i} has the code {@code table[indexes.at(i)]}. */
  static RowCodes lookUp(LongColumn indexes, int[] table) {
    return new LookedUp(indexes, table);
  }

  /** The rows of a set have the given codes in order, and the other rows have {@link #NONE}. */
  static RowCodes ranked(RowSet having, RowCodes codes) {
    return having.isFull() ? codes : new Ranked(having, codes);
  }

  int rowCount();

  /** The code of all rows, if it is known to be the same without reading them. */
  default OptionalInt constant() {
    return OptionalInt.empty();
  }

  /** Writes the codes of some rows to the start of an array. */
  void read(RowSet rows, int[] target);

  /** The codes of some rows, in a new array. */
  default int[] read(RowSet rows) {
    int[] codes = new int[rows.count()];
    read(rows, codes);
    return codes;
  }

  /** The codes of all rows, in a new array. */
  default int[] toArray() {
    return read(RowSet.all(rowCount()));
  }

  /** The rows of {@code among} that have one of the codes, in a new set. */
  default RowSet rowsWith(RowSet codes, RowSet among) {
    return among.ranked(positionsOf(codes, read(among)));
  }

  private static RowSet positionsOf(RowSet wanted, int[] codes) {
    RowSet positions = RowSet.none(codes.length);
    long[] wantedWords = wanted.words();
    long[] words = positions.words();
    for (int i = 0; i < codes.length; i++) {
      words[i >>> 6] |= ((wantedWords[codes[i] >>> 6] >>> codes[i]) & 1) << i;
    }
    return positions;
  }

  /** See {@link RowCodes#of}. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Plain(int[] byRow) implements RowCodes {
    @Override
    public int rowCount() {
      return byRow.length;
    }

    @Override
    public void read(RowSet rows, int[] target) {
      if (rows.isFull()) {
        System.arraycopy(byRow, 0, target, 0, rows.size());
        return;
      }
      int at = 0;
      for (int row : rows.toArray()) {
        target[at++] = byRow[row];
      }
    }
  }

  /** See {@link RowCodes#lookUp}. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record LookedUp(LongColumn indexes, int[] table) implements RowCodes {
    @Override
    public int rowCount() {
      return indexes.count();
    }

    @Override
    public OptionalInt constant() {
      for (int code : table) {
        if (code != table[0]) {
          return OptionalInt.empty();
        }
      }
      return table.length == 0 ? OptionalInt.empty() : OptionalInt.of(table[0]);
    }

    @Override
    public void read(RowSet rows, int[] target) {
      indexes.lookUp(rows, table, target);
    }

    @Override
    public RowSet rowsWith(RowSet codes, RowSet among) {
      if (among.isSparse()) {
        return RowCodes.super.rowsWith(codes, among);
      }
      RowSet rows = indexes.in(positionsOf(codes, table));
      rows.and(among);
      return rows;
    }
  }

  /** See {@link RowCodes#ranked}. */
  record Ranked(RowSet having, RowCodes ofRanks) implements RowCodes {
    @Override
    public int rowCount() {
      return having.size();
    }

    @Override
    public void read(RowSet rows, int[] target) {
      RowSet ranks = having.ranksOf(rows);
      RowSet positions = rows.ranksOf(having);
      if (positions.isFull()) {
        ofRanks.read(ranks, target);
        return;
      }
      int[] codes = ofRanks.read(ranks);
      Arrays.fill(target, 0, positions.size(), NONE);
      int next = 0;
      for (int position : positions.toArray()) {
        target[position] = codes[next++];
      }
    }

    @Override
    public RowSet rowsWith(RowSet codes, RowSet among) {
      RowSet rows = having.ranked(ofRanks.rowsWith(codes, having.ranksOf(among)));
      if (codes.contains(NONE)) {
        RowSet others = among.copy();
        others.andNot(having);
        rows.or(others);
      }
      return rows;
    }
  }
}
