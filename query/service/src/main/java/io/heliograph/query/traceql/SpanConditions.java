package io.heliograph.query.traceql;

import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.evaluation.SpansetQuery;
import io.heliograph.tracestore.search.SpanRows;

/** A TraceQL query that tests each span independently. Thread-safe. */
public final class SpanConditions {

  private final SpansetQuery query;

  private SpanConditions(SpansetQuery query) {
    this.query = query;
  }

  /**
   * Parses a query.
   *
   * @param path the path of the query in the request, for error messages
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the query is invalid or needs other
   *     spans of the trace
   */
  public static SpanConditions of(String text, String path) {
    SpansetQuery query = SpansetQuery.compile(Queries.spans(text, path));
    if (query.needsWholeTraces()) {
      throw ApiErrors.invalid(
          path,
          "applies to whole traces (expected: conditions on single spans, such as {status=error})");
    }
    return new SpanConditions(query);
  }

  /** A filter that matches at least all selected spans. */
  public Filter candidates() {
    return query.candidates();
  }

  /** The selected spans of a page. The result must not be modified. */
  public RowSet among(SpanRows spans, SearchBudget budget) {
    return query.evaluate(new SpanSource(spans), budget).rows();
  }
}
