package io.heliograph.tracestore.search;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.span.TraceId;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Lets a query language filter the whole candidate traces of a search. Called by the searching
 * thread.
 */
public interface TraceMatcher {

  /** Accepts every trace without reading it. */
  TraceMatcher ALL =
      new TraceMatcher() {
        @Override
        public String text() {
          return "";
        }

        @Override
        public Set<TraceId> matching(SpanRows traces, SearchBudget budget) {
          throw new IllegalStateException("this matcher matches every trace");
        }

        @Override
        public void found(SpanRows traces, SearchBudget budget) {}
      };

  /** Identifies the matcher in cursors. Equal strings must imply equal matches. */
  String text();

  /** Returns the IDs of the given whole traces that match. */
  Set<TraceId> matching(SpanRows traces, SearchBudget budget);

  /**
   * The same test on the tables of a join.
   *
   * @param matching returns the numbers of the matching traces; called concurrently
   */
  record OnJoin(JoinScan scan, BiFunction<JoinedSpans, SearchBudget, IntStream> matching) {}

  /**
   * Empty unless a join can evaluate the matcher and the search's filter. Its tables must have the
   * bounding spans and their durations.
   */
  default Optional<OnJoin> onJoin(TraceSearch search) {
    return Optional.empty();
  }

  /** Receives the whole traces of the result, in no particular order. */
  void found(SpanRows traces, SearchBudget budget);
}
