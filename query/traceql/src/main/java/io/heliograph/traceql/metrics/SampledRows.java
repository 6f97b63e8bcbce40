package io.heliograph.traceql.metrics;

import io.heliograph.traceql.table.SpanColumnTable;
import io.heliograph.traceql.table.TableView;
import java.util.function.Function;

/** The weights of the table that an accumulator of a sample is adding. Confined to one thread. */
final class SampledRows {

  /** The greatest weight that any span of the sample can have. */
  final long weightMax;

  /** By row of the table. */
  long[] weights = {};

  private final Function<SpanColumnTable, long[]> weightsOf;
  private int[] traces = {};
  private long tables;

  SampledRows(Function<SpanColumnTable, long[]> weightsOf, long weightMax) {
    this.weightsOf = weightsOf;
    this.weightMax = weightMax;
  }

  void next(TableView table) {
    weights = weightsOf.apply(table.spans());
    traces = table.traces();
    tables++;
  }

  /** The number of a row's trace in its table. */
  int trace(int row) {
    return traces[row];
  }

  /** The number of a row's trace among those of all tables. */
  long unit(int row) {
    return tables << Integer.SIZE | traces[row];
  }
}
