package io.heliograph.query.traceql;

import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.evaluation.SpansetQuery;
import io.heliograph.tracestore.search.SpanRows;

/** A TraceQL query that looks at each span by itself. Thread-safe. */
public final class SpanConditions {

  private final SpansetQuery query;

  private SpanConditions(SpansetQuery query) {
    this.query = query;
  }

  /**
   * Reads a query.
   *
   * @param path of the text in the request, for errors
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if it makes no sense, or needs other
   *     spans of the trace
   */
  public static SpanConditions of(String text, String path) {
    SpansetQuery query = SpansetQuery.compile(Queries.spans(text, path));
    if (query.needsWholeTraces()) {
      throw ApiErrors.invalid(
          path,
          "looks at whole traces (expected: conditions on single spans, such as {status=error})");
    }
    return new SpanConditions(query);
  }

  /** Holds for each span that is chosen. */
  public Filter candidates() {
    return query.candidates();
  }

  /** The spans of a page that are chosen; to be read only. */
  public RowSet among(SpanRows spans, SearchBudget budget) {
    return query.evaluate(new StoredSpans(spans), budget).rows();
  }
}
