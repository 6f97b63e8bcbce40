package io.heliograph.traceql.condition;

import io.heliograph.storage.page.RowCodes;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.Arithmetic;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.table.Codes;
import io.heliograph.traceql.table.Column;

/** The buckets of durations. A heatmap groups by them without an object per span. */
record BucketColumn(Column durations) implements Column {

  private static final int NIL = 0;
  private static final int ZERO = 1;
  private static final int FIRST_BUCKET = 2;

  @Override
  public FieldValue at(int row) {
    return Arithmetic.bucket(durations.at(row));
  }

  @Override
  public Codes codes(RowSet rows) {
    int[] selected = rows.toArray();
    double[] nanos = new double[selected.length];
    durations.readNumbers(rows, nanos);
    int[] byRow = new int[rows.size()];
    int last = ZERO;
    for (int i = 0; i < selected.length; i++) {
      int code = code(nanos[i]);
      byRow[selected[i]] = code;
      last = Math.max(last, code);
    }
    return new Codes(RowCodes.of(byRow), last + 1, BucketColumn::value);
  }

  private static int code(double nanos) {
    if (nanos > 0) {
      return FIRST_BUCKET + Arithmetic.bucketNumber(nanos);
    }
    return Double.isNaN(nanos) ? NIL : ZERO;
  }

  private static FieldValue value(int code) {
    double start = code < FIRST_BUCKET ? 0 : Arithmetic.bucketStart(code - FIRST_BUCKET);
    return code == NIL ? FieldValue.nil() : new FieldValue.Duration((long) Math.ceil(start));
  }
}
