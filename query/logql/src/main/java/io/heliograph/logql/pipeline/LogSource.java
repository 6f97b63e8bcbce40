package io.heliograph.logql.pipeline;

import io.heliograph.logql.page.LineAccumulator;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.function.Supplier;

/** Where lines are kept. Thread-safe. */
public interface LogSource {

  /**
   * Passes the requested lines to the sink in time order, until it has enough.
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

  /** Takes lines in the thread that reads them. */
  @FunctionalInterface
  interface Sink {

    /**
     * Takes a line, whose text is kept for as long as it is called only.
     *
     * @return whether more lines are wanted
     */
    boolean accept(LogLine line);
  }

  /**
   * A request for lines. A source may leave out lines that certainly don't meet a condition; the
   * lines that it shows are checked again.
   *
   * @param matchers conditions on all labels of a line, its stream's and its own
   * @param filters line filters that the stored text must pass, and label filters for the stored
   *     labels: only {@link Stage.LineFilter} and {@link Stage.LabelFilter}. A comparison with a
   *     number is passed as well by labels that are there but are no number
   * @param startUnixNanos first time, included
   * @param endUnixNanos last time, excluded
   * @param isNewestFirst whether later lines come first
   */
  record Request(
      List<LabelMatcher> matchers,
      List<Stage> filters,
      long startUnixNanos,
      long endUnixNanos,
      boolean isNewestFirst) {
    public Request {
      matchers = List.copyOf(matchers);
      filters = List.copyOf(filters);
    }
  }
}
