package io.heliograph.logql.pipeline;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.logql.syntax.LogQuery;
import java.util.ArrayList;
import java.util.List;

/**
 * A query for lines.
 *
 * @param startUnixNanos first time, included
 * @param endUnixNanos last time, excluded
 * @param isNewestFirst the order of the lines
 * @param limit most lines, at least 1
 */
public record LineSearch(
    LogQuery query, long startUnixNanos, long endUnixNanos, boolean isNewestFirst, int limit) {

  /** Lines between two looks at the clock. */
  private static final int CLOCK_INTERVAL = 1 << 10;

  /** Memory of a line in an answer besides its text, roughly. */
  private static final int ENTRY_BYTES = 500;

  public LineSearch {
    checkArgument(limit > 0, "limit of lines: %s (expected: > 0)", limit);
  }

  /**
   * Gives the lines. Reading stops as soon as there are enough.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time is used up
   * @throws io.heliograph.storage.file.CapacityExceededException if there is not enough memory
   */
  public List<LogEntry> run(LogSource source, Execution execution) {
    Pipeline pipeline = Pipeline.of(query, execution);
    List<LogEntry> found = new ArrayList<>();
    int[] read = {0};
    source.read(
        Pipeline.request(query, startUnixNanos, endUnixNanos, isNewestFirst),
        () -> new LineSelector(query, execution),
        line -> {
          if (++read[0] % CLOCK_INTERVAL == 0) {
            execution.budget().checkTime();
          }
          if (pipeline.process(line)) {
            execution.budget().reserve(ENTRY_BYTES + 2L * line.length());
            found.add(pipeline.entry());
          }
          return found.size() < limit;
        });
    return found;
  }
}
