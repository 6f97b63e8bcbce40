package io.heliograph.traceql.table;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.page.codec.StoredIntegers;
import java.util.Arrays;

/**
 * Selected rows of a table, as a set and as an array. Neither may be modified.
 *
 * @param rows ascending
 */
@SuppressWarnings("ArrayRecordComponent")
public record Selection(RowSet set, int[] rows) {

  /** If fewer than one in this many rows are selected, values are read individually. */
  private static final int SPARSE = 16;

  public static Selection of(RowSet set) {
    return new Selection(set, set.toArray());
  }

  /** Returns a column's values at the given rows, in the same order. */
  public static long[] read(LongColumn column, int[] rows) {
    if (rows.length == column.count()) {
      return column.toArray();
    }
    long[] values = new long[rows.length];
    if (rows.length < column.count() / SPARSE) {
      Arrays.setAll(values, i -> column.at(rows[i]));
    } else {
      column.scan(new Picker(rows, values));
    }
    return values;
  }

  /** Picks the values of some rows from the blocks of a column, without an array for all rows. */
  private static final class Picker implements StoredIntegers.Visitor {

    private final int[] rows;
    private final long[] values;
    private int next;

    Picker(int[] rows, long[] values) {
      this.rows = rows;
      this.values = values;
    }

    @Override
    public void run(long value, int from, int to) {
      for (; next < rows.length && rows[next] < to; next++) {
        values[next] = value;
      }
    }

    @Override
    public void block(long[] block, int size, int first) {
      int i = next;
      for (; i < rows.length && rows[i] < first + size; i++) {
        values[i] = block[rows[i] - first];
      }
      next = i;
    }
  }
}
