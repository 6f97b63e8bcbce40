package io.heliograph.logql.pipeline;

import io.heliograph.logql.page.LineAccumulator;
import io.heliograph.logql.syntax.AttributeLabel;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.function.Supplier;

/** A store of log lines. Thread-safe. */
public interface LogSource {

  /**
   * Passes the requested lines to the sink in time order, until the sink returns false.
   *
   * @param selectors creates a selector for each worker; the rows that it rejects may be skipped
   */
  void read(Request request, Supplier<LineSelector> selectors, Sink sink);

  /**
   * Adds the pages with the requested lines to accumulators, in any order and on several threads.
   *
   * @param accumulators creates an accumulator for each worker
   * @return all accumulators, merged
   */
  <A extends LineAccumulator<A>> A aggregate(Request request, Supplier<A> accumulators);

  /** Receives lines on the reading thread. */
  @FunctionalInterface
  interface Sink {

    /**
     * Receives a line, whose text is valid only during the call.
     *
     * @return whether to continue
     */
    boolean accept(LogLine line);
  }

  /**
   * A request for lines. A source may skip lines that certainly fail a condition; the lines that it
   * returns are checked again. The exception is a {@link LogQuery#SEARCH}, which the source must
   * apply itself.
   *
   * @param matchers conditions on a line's stream labels and structured metadata
   * @param filters filters on the stored line and the stored labels: only {@link Stage.LineFilter}
   *     and {@link Stage.LabelFilter}. A label with a non-numeric value passes a numeric comparison
   * @param fieldFilters what the filters on parsed labels require
   * @param attributeLabels the names of the {@link AttributeLabel}s to add to the metadata of the
   *     lines that are read
   * @param startUnixNanos start of the range, inclusive
   * @param endUnixNanos end of the range, exclusive
   * @param isNewestFirst whether later lines come first
   */
  record Request(
      List<LabelMatcher> matchers,
      List<Stage> filters,
      List<FieldFilter> fieldFilters,
      List<String> attributeLabels,
      long startUnixNanos,
      long endUnixNanos,
      boolean isNewestFirst) {
    public Request {
      matchers = List.copyOf(matchers);
      filters = List.copyOf(filters);
      fieldFilters = List.copyOf(fieldFilters);
      attributeLabels = List.copyOf(attributeLabels);
    }
  }
}
