package io.heliograph.traceql.table;

import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldValue;

/** An expression's value for each row of a table. A multi-valued field yields its first value. */
public interface Column {

  /** The value, or {@link FieldValue.Nil}. */
  FieldValue at(int row);

  /**
   * Removes rows that have no value from a set, as far as that is known without evaluating them.
   */
  default void retainPresent(RowSet rows) {}

  /** A code for the value of each selected row. The codes of other rows are undefined. */
  default Codes codes(RowSet rows) {
    return Codes.of(this, rows);
  }

  /**
   * Reads the values of some rows as numbers: durations in nanoseconds, NaN for other types.
   *
   * @param target receives the values at its start, in row order
   */
  default void readNumbers(RowSet rows, double[] target) {
    int at = 0;
    for (int row : rows.toArray()) {
      target[at++] = at(row).toDouble();
    }
  }
}
