package io.heliograph.traceql.table;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;

/**
 * Some rows of a table, as a set and as an array. Both are to be read only.
 *
 * @param rows ascending
 */
@SuppressWarnings("ArrayRecordComponent")
public record Selection(RowSet set, int[] rows) {

  /** Below one row in so many, values are read singly instead of decoding the column. */
  private static final int SPARSE = 16;

  public static Selection of(RowSet set) {
    return new Selection(set, set.toArray());
  }

  /** The values of a column at some rows, parallel to those. The array may be longer. */
  public static long[] read(LongColumn column, int[] rows) {
    if (rows.length < column.count() / SPARSE) {
      long[] values = new long[rows.length];
      for (int i = 0; i < rows.length; i++) {
        values[i] = column.at(rows[i]);
      }
      return values;
    }
    long[] values = column.toArray();
    if (rows.length < values.length) {
      for (int i = 0; i < rows.length; i++) {
        values[i] = values[rows[i]];
      }
    }
    return values;
  }
}
