package io.heliograph.traceql.evaluation;

import io.heliograph.traceql.table.TableView;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Assigns each span of a table to a set. All spans of a set belong to one trace.
 *
 * @param byRow the number of each row's set
 * @param count the number of sets, numbered from 0; some may be empty
 * @param labels returns the labels of a set
 */
@SuppressWarnings("ArrayRecordComponent")
record Sets(int[] byRow, int count, IntFunction<List<Label>> labels) {

  /** One set for each trace. */
  static Sets ofTraces(TableView table) {
    return new Sets(table.traces(), table.spans().traceCount(), set -> List.of());
  }
}
