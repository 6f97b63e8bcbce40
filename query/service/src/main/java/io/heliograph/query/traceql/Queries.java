package io.heliograph.query.traceql;

import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.evaluation.UnfinishedQuery;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Query;

/** Reads the TraceQL in requests. An invalid query is an INVALID_ARGUMENT that has the place. */
public final class Queries {

  private static final String FIELD = "query";

  private Queries() {}

  /** A query for spans. */
  static Query.Spans spans(String text) {
    return spans(text, FIELD);
  }

  /**
   * The same.
   *
   * @param path of the text in the request, for errors
   */
  static Query.Spans spans(String text, String path) {
    return switch (parse(text, path)) {
      case Query.Spans spans -> spans;
      case Query.Metrics ignored ->
          throw ApiErrors.invalid(path, "makes series (expected: a query for spans)");
    };
  }

  /** A query for series. */
  public static Query.Metrics metrics(String text) {
    return switch (parse(text, FIELD)) {
      case Query.Metrics metrics -> metrics;
      case Query.Spans ignored ->
          throw ApiErrors.invalid(
              FIELD, "finds spans (expected: a query for series, such as {} | rate())");
    };
  }

  /**
   * A query of either kind.
   *
   * @param path of the request's field that has the text
   */
  public static Query parse(String text, String path) {
    return ApiErrors.parsed(path, () -> Parser.parse(text));
  }

  /** The conditions on single spans in a query that may be unfinished. */
  public static Filter conditions(String text) {
    return text.isBlank() ? Filter.ALL : UnfinishedQuery.conditions(text);
  }
}
