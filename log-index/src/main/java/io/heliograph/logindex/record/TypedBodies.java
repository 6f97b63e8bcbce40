package io.heliograph.logindex.record;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.page.BytesColumn;

/**
 * The bodies of a page that are of one type. Immutable.
 *
 * @param column the bodies
 * @param rows the record of each body
 */
@SuppressWarnings("ArrayRecordComponent") // a view of a page being read, never compared
public record TypedBodies(BytesColumn column, int[] rows) {

  /** Maps the column's entries to the page rows that have them as their body. */
  ValueRows rowsOfEntries(int rowCount) {
    return ValueRows.references(column).andThen(ValueRows.parents(rows, rowCount));
  }

  /** For each entry, the weight of all records that have it. */
  long[] weighEntries(long[] rowWeights) {
    long[] weights = new long[column.entryCount()];
    for (int body = 0; body < rows.length; body++) {
      weights[column.entryOf(body)] += rowWeights[rows[body]];
    }
    return weights;
  }
}
