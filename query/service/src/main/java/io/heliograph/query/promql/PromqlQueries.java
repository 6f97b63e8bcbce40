package io.heliograph.query.promql;

import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationBudget;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.ParsedQuery;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.storage.budget.SearchBudget;
import java.time.InstantSource;
import java.util.List;

/** Evaluates PromQL queries on all shards. Thread-safe. */
public final class PromqlQueries {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int MAX_STEPS = 11_000;

  private final Metrics metrics;
  private final InstantSource clock;

  /**
   * @param clock provides the default evaluation time
   */
  public PromqlQueries(Metrics metrics, InstantSource clock) {
    this.metrics = metrics;
    this.clock = clock;
  }

  /** The methods that shards run for this package. */
  public static List<ShardMethod> shardMethods() {
    return List.of(
        ShardedSeries.EVALUATE,
        SelectorCopyRequest.COPY,
        SampleReads.READ,
        SeriesLists.SERIES,
        SeriesLists.NAMES,
        SeriesLists.VALUES,
        ExemplarNaming.FILTER,
        ExemplarNaming.NAME,
        NamingReads.SENDERS,
        NamingReads.LABELS,
        CountedSeries.COUNT);
  }

  public QueryResponse query(Call call, QueryRequest request) {
    PromqlQuery query = prepare(call, request);
    return evaluate(call, request, query, query.steps(), RangeDecisions.ofReadRange());
  }

  /** Validates and parses a request. The series source is added by {@link #evaluate}. */
  public PromqlQuery prepare(Call call, QueryRequest request) {
    EvaluationSteps steps = steps(request);
    SeriesSource none = (matchers, from, to, sink) -> {};
    return new PromqlQuery(parsed(request), steps, none, settings(request), budget(call));
  }

  /** Evaluates a prepared query at its steps, or at some of them. */
  public QueryResponse evaluate(
      Call call,
      QueryRequest request,
      PromqlQuery prepared,
      EvaluationSteps steps,
      RangeDecisions decisions) {
    ShardedSeries series = new ShardedSeries(metrics, call, decisions);
    PromqlQuery query =
        new PromqlQuery(prepared.parsed(), steps, series, prepared.settings(), prepared.budget());
    long startNanos = call.budget().statistics().nanos();
    PromqlResult result = QueryEvaluation.evaluate(query);
    long nanos = call.budget().statistics().nanos() - startNanos;
    return ApiWarnings.add(
            PromqlMessages.response(result, steps, request.getNativeBuckets(), call.budget()),
            series.warnings())
        .setStatistics(PromqlMessages.statistics(result, steps, nanos))
        .build();
  }

  /** An evaluation shares the budget of its call. */
  public static EvaluationBudget budget(Call call) {
    return new CallBudget(call.budget());
  }

  private record CallBudget(SearchBudget budget) implements EvaluationBudget {

    @Override
    public void reserve(long bytes) {
      budget.reserve(bytes);
    }

    @Override
    public void release(long bytes) {
      budget.release(bytes);
    }

    @Override
    public void checkTime() {
      budget.checkTime();
    }
  }

  private static ParsedQuery parsed(QueryRequest request) {
    ParsedQuery parsed = Expressions.query("query", request.getQuery());
    ExprType type = parsed.expression().type();
    if (request.hasEndUnixNano() && type != ExprType.SCALAR && type != ExprType.VECTOR) {
      throw ApiErrors.invalid(
          "query",
          "invalid expression type \"%s\" for range query, must be Scalar or instant Vector"
              .formatted(type));
    }
    return parsed;
  }

  private static PromqlQuery.Settings settings(QueryRequest request) {
    long lookbackMillis = request.getLookbackNanos() / NANOS_PER_MILLI;
    return lookbackMillis <= 0
        ? PromqlQuery.Settings.DEFAULT
        : new PromqlQuery.Settings(
            lookbackMillis, PromqlQuery.Settings.DEFAULT.subqueryStepMillis(), false);
  }

  private EvaluationSteps steps(QueryRequest request) {
    long start =
        request.hasStartUnixNano() ? request.getStartUnixNano() / NANOS_PER_MILLI : clock.millis();
    if (!request.hasEndUnixNano()) {
      return EvaluationSteps.at(start);
    }
    long end = request.getEndUnixNano() / NANOS_PER_MILLI;
    long interval = request.getStepNanos() / NANOS_PER_MILLI;
    if (interval <= 0) {
      throw ApiErrors.invalid(
          "step",
          "zero or negative query resolution step widths are not accepted. Try a positive integer");
    }
    if (end < start) {
      throw ApiErrors.invalid("end", "end timestamp must not be before start time");
    }
    if ((end - start) / interval > MAX_STEPS) {
      throw ApiErrors.invalid(
          "step",
          "exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query"
              + " resolution (?step=XX)");
    }
    return EvaluationSteps.between(start, end, interval);
  }
}
