package io.heliograph.traceql.table;

import io.heliograph.storage.page.RowSet;

/**
 * Some rows of a table, as a set and as an array. Both are to be read only.
 *
 * @param rows ascending
 */
@SuppressWarnings("ArrayRecordComponent")
public record Selection(RowSet set, int[] rows) {

  public static Selection of(RowSet set) {
    return new Selection(set, set.toArray());
  }
}
