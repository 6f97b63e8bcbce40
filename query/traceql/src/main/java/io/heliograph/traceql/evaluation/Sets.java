package io.heliograph.traceql.evaluation;

import io.heliograph.traceql.table.TableView;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Which set each span of a table is in. A set has spans of one trace only.
 *
 * @param byRow the number of each row's set
 * @param count how many numbers there are, from 0; some may stand for no row
 * @param labels what is said of a set
 */
@SuppressWarnings("ArrayRecordComponent")
record Sets(int[] byRow, int count, IntFunction<List<Label>> labels) {

  /** One set for each trace. */
  static Sets ofTraces(TableView table) {
    return new Sets(table.traces(), table.spans().traceCount(), set -> List.of());
  }
}
