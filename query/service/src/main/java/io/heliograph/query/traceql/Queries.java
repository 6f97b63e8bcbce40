package io.heliograph.query.traceql;

import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.evaluation.PartialQuery;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Query;

/** Parses TraceQL in requests. An invalid query causes INVALID_ARGUMENT with the position. */
public final class Queries {

  private static final String FIELD = "query";

  private Queries() {}

  /** Parses a span query. */
  static Query.Spans spans(String text) {
    return spans(text, FIELD);
  }

  /**
   * Parses a span query.
   *
   * @param path the path of the query in the request, for error messages
   */
  static Query.Spans spans(String text, String path) {
    return switch (parse(text, path)) {
      case Query.Spans spans -> spans;
      case Query.Metrics ignored ->
          throw ApiErrors.invalid(path, "is a metrics query (expected: a span query)");
    };
  }

  /** Parses a metrics query. */
  public static Query.Metrics metrics(String text) {
    return switch (parse(text, FIELD)) {
      case Query.Metrics metrics -> metrics;
      case Query.Spans ignored ->
          throw ApiErrors.invalid(
              FIELD, "is a span query (expected: a metrics query, such as {} | rate())");
    };
  }

  /**
   * Parses a query of either kind.
   *
   * @param path the path of the query in the request, for error messages
   */
  public static Query parse(String text, String path) {
    return ApiErrors.parsed(path, () -> Parser.parse(text));
  }

  /** The conditions on single spans in a query that may be unfinished. */
  public static Filter conditions(String text) {
    return text.isBlank() ? Filter.ALL : PartialQuery.conditions(text);
  }
}
