package io.heliograph.query.plan;

import io.heliograph.api.v1.GetQueryPlanRequest;
import io.heliograph.api.v1.GetQueryPlanResponse;
import io.heliograph.logql.metric.MetricSearch;
import io.heliograph.logql.pipeline.LineSearch;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.promql.syntax.Printer;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.filter.LogFilters;
import io.heliograph.query.logql.CountedLines;
import io.heliograph.query.logql.LogqlQueries;
import io.heliograph.query.promql.CountedSeries;
import io.heliograph.query.promql.Expressions;
import io.heliograph.query.promql.PromqlQueries;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.traceql.Queries;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.PageCounts;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.evaluation.SpansetQuery;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.traceql.syntax.Query;
import java.time.InstantSource;
import java.util.List;

/** Explains how queries would be executed. Thread-safe. */
public final class QueryPlans {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** A metrics query reads the same data regardless of its steps. */
  private static final io.heliograph.traceql.metrics.MetricSteps ANY_STEPS =
      io.heliograph.traceql.metrics.MetricSteps.instant(0, 1);

  private record Selection(TimeRange range, Filter filter) {}

  private static final ShardCall<Selection, PageCounts> SPAN_PAGES =
      ShardCall.of(
          "plan.span-pages",
          Selection.class,
          PageCounts.class,
          (shard, call, spans) ->
              shard.traces().countPages(call.scope(), spans.range, spans.filter, call.budget()));

  public static final List<ShardMethod> METHODS = List.of(SPAN_PAGES);

  private final Shards shards;
  private final Logs logs;
  private final Metrics metrics;
  private final InstantSource clock;

  /**
   * @param clock provides the current time
   */
  public QueryPlans(Shards shards, Logs logs, Metrics metrics, InstantSource clock) {
    this.shards = shards;
    this.logs = logs;
    this.metrics = metrics;
    this.clock = clock;
  }

  /** Plans a query. If the query needs an end time and the range has none, it ends now. */
  public GetQueryPlanResponse plan(Call call, GetQueryPlanRequest request) {
    return switch (request.getLanguage()) {
      case QUERY_LANGUAGE_SEARCH -> search(call, request);
      case QUERY_LANGUAGE_TRACEQL -> traceql(call, request);
      case QUERY_LANGUAGE_LOGQL -> logql(call, request);
      case QUERY_LANGUAGE_PROMQL -> promql(call, request);
      case QUERY_LANGUAGE_UNSPECIFIED, UNRECOGNIZED ->
          throw ApiErrors.invalid(
              "language", "missing (expected: search, traceql, logql or promql)");
    };
  }

  private static GetQueryPlanResponse response(String query, StepList steps) {
    return GetQueryPlanResponse.newBuilder().setQuery(query).addAllSteps(steps.list()).build();
  }

  private GetQueryPlanResponse search(Call call, GetQueryPlanRequest request) {
    Filter filter =
        LogFilters.of(
            io.heliograph.api.v1.Filter.getDefaultInstance(),
            request.getQuery(),
            logs.seenKeys(call));
    PageCounts pages = logs.countPages(call, range(request), filter);
    StepList steps = new StepList();
    String filterText = FilterText.of(filter);
    steps.read(0, "read log records", filterText, pages.inRange(), pages.candidates());
    return response(filterText, steps);
  }

  private static TimeRange range(GetQueryPlanRequest request) {
    return ApiConversions.range(request.getRange(), "range");
  }

  private GetQueryPlanResponse traceql(Call call, GetQueryPlanRequest request) {
    Query query = Queries.parse(request.getQuery(), "query");
    StepList steps = new StepList();
    switch (query) {
      case Query.Spans spans ->
          readSpans(
              call,
              request,
              SpansetQuery.compile(spans).candidates(),
              TraceqlPlan.add(spans.expression(), steps),
              steps);
      case Query.Metrics series ->
          readSpans(
              call,
              request,
              SpanSeriesQuery.compile(series, ANY_STEPS, 0).candidates(),
              TraceqlPlan.add(series.expression(), steps),
              steps);
    }
    return response(io.heliograph.traceql.syntax.Printer.print(query), steps);
  }

  private void readSpans(
      Call call, GetQueryPlanRequest request, Filter filter, int depth, StepList steps) {
    List<PageCounts> pages =
        shards.all(call, SPAN_PAGES, new Selection(range(request), filter)).values();
    steps.read(
        depth,
        "read spans",
        FilterText.of(filter),
        pages.stream().mapToInt(PageCounts::inRange).sum(),
        pages.stream().mapToInt(PageCounts::candidates).sum());
  }

  private GetQueryPlanResponse logql(Call call, GetQueryPlanRequest request) {
    io.heliograph.logql.syntax.Expr query = LogqlQueries.parse("query", request.getQuery());
    CountedLines lines = new CountedLines(logs, call);
    PipelineExecution execution = new PipelineExecution(call.budget(), clock);
    TimeRange range = range(request);
    switch (query) {
      case LogQuery selection -> {
        var _ =
            new LineSearch(selection, range.startUnixNanos(), range.endUnixNanos(), true, 1)
                .run(lines, execution);
      }
      case MetricExpr metric -> {
        var _ =
            new MetricSearch(request.getQuery(), metric, steps(request), 1).run(lines, execution);
      }
    }
    return response(io.heliograph.logql.syntax.Printer.print(query), LogqlPlan.of(query, lines));
  }

  private GetQueryPlanResponse promql(Call call, GetQueryPlanRequest request) {
    Expr expression = Expressions.parse("query", request.getQuery());
    CountedSeries series = new CountedSeries(metrics, call);
    EvaluationSteps steps = steps(request);
    boolean hasSteps = expression.type() == ExprType.VECTOR || expression.type() == ExprType.SCALAR;
    var _ =
        QueryEvaluation.evaluate(
            new io.heliograph.promql.evaluation.PromqlQuery(
                request.getQuery(),
                expression,
                hasSteps ? steps : EvaluationSteps.at(steps.start()),
                series,
                io.heliograph.promql.evaluation.PromqlQuery.Settings.DEFAULT,
                PromqlQueries.budget(call)));
    return response(Printer.print(expression), PromqlPlan.of(expression, series));
  }

  /** Only the first and last step, which need the same range of data as all steps together. */
  private EvaluationSteps steps(GetQueryPlanRequest request) {
    TimeRange range = range(request);
    boolean isOpen = request.getRange().getEndUnixNano() == 0;
    long end = isOpen ? clock.millis() : range.endUnixNanos() / NANOS_PER_MILLI;
    long start = request.getRange().getStartUnixNano() / NANOS_PER_MILLI;
    return start == 0 || start >= end
        ? EvaluationSteps.at(end)
        : EvaluationSteps.between(start, end, end - start);
  }
}
