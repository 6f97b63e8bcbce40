package io.heliograph.analysis.latency;

import io.heliograph.api.v1.AnalyzeLatencyRequest;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.syntax.Literals;
import io.heliograph.syntax.SourceRange;
import io.heliograph.syntax.SyntaxException;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.IntervalPoint;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.heliograph.wire.trace.EnvironmentKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A validated request. Its TraceQL is printed from the syntax tree, so that parts can be joined as
 * text. Immutable.
 *
 * @param intervals the query that lists the selected intervals
 * @param incomplete the query that lists the first points without a second; empty for an operation
 * @param by the field whose values are compared; empty for none
 * @param values the names of the groups to compare; empty for the largest
 */
record LatencyQuery(
    TimeRange range,
    Optional<TimeRange> baseline,
    String intervals,
    String incomplete,
    String environment,
    OptionalDouble tailQuantile,
    boolean isExact,
    String by,
    List<String> values) {

  static final int GROUPS_MAX = 8;

  /** The filter that selects all intervals. */
  static final String ALL = "{ }";

  private static final double TAIL_QUANTILE_MIN = 0.8;
  private static final double TAIL_QUANTILE_MAX = 0.99999;

  /** Gives a part of a request the context in which it is parsed. */
  private static final String ANY_INTERVAL = "{ } | interval(start({ }), end({ })) | ";

  private static final String POINT = "a point, such as end({ name = \"tick\" })";

  /**
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT
   */
  static LatencyQuery of(AnalyzeLatencyRequest request) {
    TimeRange range = ApiConversions.boundedRange(request.getRange(), "range");
    SpansetExpr.Interval stage = stage(request);
    String environment = environmentStage(request.getEnvironment());
    String filter =
        request.getFilter().isBlank()
            ? ""
            : " | " + Printer.print(filter("filter", ANY_INTERVAL, request.getFilter()));
    var incomplete = new SpansetExpr.Interval(stage.from(), stage.to(), false, SourceRange.NONE);
    return new LatencyQuery(
        range,
        baseline(request, range),
        "{ } | " + Printer.print(stage) + environment + filter,
        request.getOperation().isBlank() ? "{ } | " + Printer.print(incomplete) + environment : "",
        request.getEnvironment(),
        tailQuantile(request.getTailQuantile()),
        request.getExact(),
        by(request),
        List.copyOf(request.getValuesList()));
  }

  private static SpansetExpr.Interval stage(AnalyzeLatencyRequest request) {
    boolean hasPoint = !request.getFrom().isBlank() || !request.getTo().isBlank();
    if (hasPoint != request.getOperation().isBlank()) {
      throw ApiErrors.invalid(
          "operation",
          (hasPoint ? "set together with a point" : "missing")
              + " (expected: either from and to, or an operation such as { name = \"checkout\" })");
    }
    if (hasPoint) {
      return new SpansetExpr.Interval(
          point("from", request.getFrom()), point("to", request.getTo()), true, SourceRange.NONE);
    }
    String spans = Printer.print(filter("operation", "{ } | ", request.getOperation()));
    return stageOf("{ } | interval(start(" + spans + "), end(" + spans + "))");
  }

  private static IntervalPoint point(String field, String text) {
    if (text.isBlank()) {
      throw ApiErrors.invalid(field, "missing (expected: " + POINT + ")");
    }
    if (addedStage(field, "{ } | interval(start({ }), ", text, ")").orElse(null)
        instanceof SpansetExpr.Interval interval) {
      return interval.to();
    }
    throw ApiErrors.invalid(field, "not a point (expected: " + POINT + ")");
  }

  private static SpansetExpr.Filter filter(String field, String prefix, String text) {
    if (addedStage(field, prefix, text, "").orElse(null) instanceof SpansetExpr.Filter filter) {
      return filter;
    }
    throw ApiErrors.invalid(field, "not a span filter (expected: one condition in braces)");
  }

  private static String by(AnalyzeLatencyRequest request) {
    if (request.getValuesCount() > (request.getBy().isBlank() ? 0 : GROUPS_MAX)) {
      throw ApiErrors.invalid(
          "values",
          "%d given (expected: at most %d, and a field in by)"
              .formatted(request.getValuesCount(), GROUPS_MAX));
    }
    if (request.getBy().isBlank()) {
      return "";
    }
    if (addedStage("by", ANY_INTERVAL + "select(", request.getBy(), ")").orElse(null)
            instanceof SpansetExpr.Select select
        && select.fields().size() == 1) {
      return Printer.print(select.fields().getFirst());
    }
    throw ApiErrors.invalid("by", "not a field (expected: one field, such as span.venue)");
  }

  /** Parses a text as the last stage of a pipeline; empty if it is more than that. */
  private static Optional<SpansetExpr> addedStage(
      String field, String prefix, String text, String suffix) {
    long stageCount = 1 + prefix.chars().filter(character -> character == '|').count();
    try {
      return Parser.parse(prefix + text + suffix) instanceof Query.Spans spans
              && spans.expression() instanceof SpansetExpr.Pipeline pipeline
              && pipeline.stages().size() == stageCount
          ? Optional.of(pipeline.stages().getLast())
          : Optional.empty();
    } catch (SyntaxException e) {
      int column = e.line() == 1 ? Math.max(1, e.column() - prefix.length()) : e.column();
      throw ApiErrors.invalid(
          field, "%d:%d: parse error: %s".formatted(e.line(), column, e.problem()));
    }
  }

  private static String environmentStage(String name) {
    List<String> cases = new ArrayList<>();
    StringBuilder absent = new StringBuilder();
    for (String key : EnvironmentKeys.ALL) {
      String isEqual = "resource." + key + " = " + Literals.quoted(name);
      cases.add(absent.isEmpty() ? isEqual : "(" + absent + isEqual + ")");
      absent.append("resource.").append(key).append(" = nil && ");
    }
    return name.isEmpty() ? "" : " | { " + String.join(" || ", cases) + " }";
  }

  private static Optional<TimeRange> baseline(AnalyzeLatencyRequest request, TimeRange range) {
    long start = request.getBaselineStartUnixNano();
    long end = request.getBaselineEndUnixNano();
    if (start == 0 && end == 0) {
      return Optional.empty();
    }
    long length = range.endUnixNanos() - range.startUnixNanos();
    var message =
        io.heliograph.api.v1.TimeRange.newBuilder()
            .setStartUnixNano(start)
            .setEndUnixNano(end == 0 ? start + length : end);
    return Optional.of(ApiConversions.boundedRange(message.build(), "baseline"));
  }

  private static OptionalDouble tailQuantile(double quantile) {
    if (quantile == 0) {
      return OptionalDouble.empty();
    }
    if (quantile >= TAIL_QUANTILE_MIN && quantile <= TAIL_QUANTILE_MAX) {
      return OptionalDouble.of(quantile);
    }
    throw ApiErrors.invalid(
        "tail_quantile",
        "%s (expected: %s to %s)".formatted(quantile, TAIL_QUANTILE_MIN, TAIL_QUANTILE_MAX));
  }

  /** The interval stage of a query that this class has made. */
  static SpansetExpr.Interval stageOf(String query) {
    var pipeline = (SpansetExpr.Pipeline) ((Query.Spans) Parser.parse(query)).expression();
    return (SpansetExpr.Interval) pipeline.stages().get(1);
  }

  /** The query that lists the intervals of one group. */
  String intervalsOf(FieldValue value) {
    return intervals + " | " + filterOf(value);
  }

  /** The filter that selects the intervals of one group. */
  String filterOf(FieldValue value) {
    return "{ " + by + " = " + Printer.print(value) + " }";
  }
}
