package io.heliograph.traceql.table;

import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldValue;
import java.util.Arrays;

/**
 * An expression's value on each row of a table. Where a field has several, the first one counts.
 */
public interface Column {

  /** The value, or {@link FieldValue.Nil}. */
  FieldValue at(int row);

  /** A number for each value, the same one for equal values mostly. */
  default Codes codes(int rowCount) {
    return Codes.of(this, rowCount);
  }

  /**
   * The values of some rows that are numbers, durations in nanoseconds; NaN elsewhere.
   *
   * @return by row of the table
   */
  default double[] numbers(RowSet rows) {
    double[] numbers = new double[rows.size()];
    Arrays.fill(numbers, Double.NaN);
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      numbers[row] = at(row).toDouble();
    }
    return numbers;
  }
}
