package io.heliograph.traceql.condition;

import io.heliograph.storage.page.RowCodes;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.table.Codes;
import io.heliograph.traceql.table.Column;

/** The value of a condition, which is true for the matching rows. */
record TruthColumn(RowSet matching) implements Column {

  @Override
  public FieldValue at(int row) {
    return new FieldValue.Bool(matching.contains(row));
  }

  @Override
  public Codes codes(RowSet rows) {
    int[] byRow = new int[rows.size()];
    for (int row : matching.toArray()) {
      byRow[row] = 1;
    }
    return new Codes(RowCodes.of(byRow), 2, code -> new FieldValue.Bool(code == 1));
  }
}
