package io.heliograph.logql.pipeline;

import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;

/** Where lines are kept. Thread-safe. */
@FunctionalInterface
public interface LogSource {

  /** Shows the lines that are asked for, in the order of their times, until the sink has enough. */
  void read(Request request, Sink sink);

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
