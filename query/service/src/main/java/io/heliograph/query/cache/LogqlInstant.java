package io.heliograph.query.cache;

import io.heliograph.api.v1.QueryResponse;
import io.heliograph.base.warning.Warning;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.TimeShift;
import io.heliograph.query.call.Call;
import io.heliograph.query.logql.LogqlResult;
import io.heliograph.query.promql.PromqlMessages;
import io.heliograph.query.promql.PromqlQueries;
import io.heliograph.storage.budget.Truncation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An instant LogQL query over long windows, such as the total of a dashboard's range. Each {@link
 * LogqlWindow} is computed from cached buckets, and the PromQL engine evaluates the rest of the
 * expression on their results. Immutable once constructed.
 */
final class LogqlInstant {

  /** Evaluates a metric query. */
  @FunctionalInterface
  interface Evaluator {
    LogqlResult evaluate(String text, StepTimes steps, boolean isCached);
  }

  private final MetricExpr query;
  private final StepTimes time;
  private final List<LogqlWindow> windows = new ArrayList<>();

  /** Has a selector in place of each window, named by its index. */
  private final Expr tree;

  private boolean isSupported = true;

  private LogqlInstant(MetricExpr query, StepTimes time) {
    this.query = query;
    this.time = time;
    this.tree = replaceWindows(query.tree());
  }

  /** Empty unless the query has one step, and all its range aggregations can be bucketed. */
  static Optional<LogqlInstant> of(MetricExpr query, StepTimes grid) {
    return grid.count() > 1
        ? Optional.empty()
        : Optional.of(new LogqlInstant(query, grid)).filter(instant -> instant.isSupported);
  }

  private Expr replaceWindows(Expr part) {
    Optional<LogqlWindow> window = LogqlWindow.of(query, part, time.firstUnixNanos());
    if (window.isPresent()) {
      String name = Integer.toString(windows.size());
      windows.add(window.get());
      LabelMatcher byName = new LabelMatcher(Labels.METRIC_NAME, LabelMatcher.Kind.EQUAL, name);
      return new Expr.VectorSelector(
          name, List.of(byName), TimeShift.NONE, Expr.RangeEnds.PLAIN, part.location());
    }
    return switch (part) {
      case Expr.Aggregation(var aggregator, var parameter, var inner, var grouping, var location) ->
          new Expr.Aggregation(aggregator, parameter, replaceWindows(inner), grouping, location);
      case Expr.Call(var function, var arguments, var location)
          when !function.equals(MetricExpr.APPROX_TOPK) ->
          new Expr.Call(function, arguments.stream().map(this::replaceWindows).toList(), location);
      case Expr.Binary(
              var left,
              var operator,
              var isBool,
              var matching,
              var right,
              var type,
              var location) ->
          new Expr.Binary(
              replaceWindows(left),
              operator,
              isBool,
              matching,
              replaceWindows(right),
              type,
              location);
      case Expr.Parentheses(var inner, var location) ->
          new Expr.Parentheses(replaceWindows(inner), location);
      default -> {
        isSupported &= part instanceof Expr.NumberLiteral || part instanceof Expr.StringLiteral;
        yield part;
      }
    };
  }

  /** Empty if a part has annotations, which are only correct for the whole window. */
  Optional<LogqlResult> evaluate(Call call, String text, Evaluator evaluator) {
    List<LogqlResult> parts = new ArrayList<>();
    Evaluator recording =
        (part, times, isCached) -> {
          parts.add(evaluator.evaluate(part, times, isCached));
          return parts.getLast();
        };
    List<Map<Labels, Double>> values =
        windows.stream().map(window -> window.evaluate(recording)).toList();
    if (parts.stream().anyMatch(LogqlResult::hasAnnotations)) {
      return Optional.empty();
    }
    List<Warning> warnings =
        parts.stream().flatMap(part -> part.warnings().stream()).distinct().toList();
    if (parts.stream().anyMatch(part -> part.truncation().isPresent())) {
      QueryResponse none = QueryResponse.newBuilder().setType("vector").build();
      return Optional.of(new LogqlResult(none, warnings, Optional.of(Truncation.NOTHING_COVERED)));
    }
    EvaluationSteps steps = time.inMillis();
    SeriesSource source =
        (matchers, from, to, sink) ->
            values
                .get(Integer.parseInt(matchers.getFirst().value()))
                .forEach((labels, value) -> sink.accept(series(labels, steps.start(), value)));
    PromqlResult result =
        QueryEvaluation.evaluate(
            new PromqlQuery(
                text,
                tree,
                steps,
                source,
                PromqlQuery.Settings.DEFAULT,
                PromqlQueries.budget(call)));
    QueryResponse response = PromqlMessages.response(result, steps, call.budget()).build();
    return Optional.of(new LogqlResult(response, warnings, Optional.empty()));
  }

  private static StoredSeries series(Labels labels, long unixMillis, double value) {
    FloatSamples sample = new FloatSamples(new long[] {unixMillis}, new double[] {value}, 0);
    return new StoredSeries(labels, sample, HistogramSamples.NONE);
  }
}
