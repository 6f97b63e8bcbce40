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
  default Codes codes(Selection selection) {
    return Codes.of(this, selection);
  }

  /**
   * Reads the values of some rows as numbers: durations in nanoseconds, NaN for other types.
   *
   * @param target receives the value of {@code rows[i]} at index {@code i}
   */
  default void readNumbers(int[] rows, double[] target) {
    for (int i = 0; i < rows.length; i++) {
      target[i] = at(rows[i]).toDouble();
    }
  }
}
