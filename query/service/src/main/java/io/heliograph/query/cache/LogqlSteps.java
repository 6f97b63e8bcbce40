package io.heliograph.query.cache;

import static com.google.common.math.LongMath.saturatedSubtract;

import com.google.common.collect.Range;
import io.heliograph.api.v1.EvaluationStatistics;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.query.call.Call;
import io.heliograph.query.logql.LogqlQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A LogQL metric query over steps. Confined to the thread of the call. */
final class LogqlSteps implements SteppedQuery<LogqlSteps.Result> {

  /**
   * @param warnings the warnings from the log index
   */
  record Result(QueryResponse response, List<String> warnings) {

    /** Whether the evaluation itself has warnings or infos. */
    boolean hasAnnotations() {
      return response.getWarningsCount() + response.getInfosCount() > 0;
    }
  }

  private final LogqlQueries queries;
  private final Call call;
  private final String text;
  private final MetricExpr expression;
  private final StepTimes grid;
  private final List<EvaluationStatistics> statistics = new ArrayList<>();

  /**
   * @param expression parsed from {@code text}
   */
  LogqlSteps(LogqlQueries queries, Call call, String text, MetricExpr expression, StepTimes grid) {
    this.queries = queries;
    this.call = call;
    this.text = text;
    this.expression = expression;
    this.grid = grid;
  }

  /** The statistics of the evaluations so far. */
  List<EvaluationStatistics> statistics() {
    return statistics;
  }

  @Override
  public Object key() {
    return text;
  }

  @Override
  public StepTimes grid() {
    return grid;
  }

  @Override
  public List<Range<Long>> reads() {
    return expression.aggregations().values().stream().map(this::reads).toList();
  }

  private Range<Long> reads(RangeAggregation aggregation) {
    long firstEnd = saturatedSubtract(grid.firstUnixNanos(), aggregation.offsetNanos());
    return Range.closed(
        saturatedSubtract(firstEnd, aggregation.rangeNanos() - 1),
        saturatedSubtract(grid.lastUnixNanos(), aggregation.offsetNanos()));
  }

  @Override
  public boolean isSplittable() {
    return expression.aggregations().values().stream().noneMatch(one -> one.query().hasDistinct())
        && reads().stream().allMatch(Range.open(Long.MIN_VALUE / 2, Long.MAX_VALUE / 2)::encloses);
  }

  @Override
  public Result evaluate() {
    statistics.clear();
    return evaluate(grid);
  }

  @Override
  public Result evaluate(StepTimes part) {
    TimeRange.Builder range =
        TimeRange.newBuilder()
            .setStartUnixNano(part.firstUnixNanos())
            // An end of 0 would mean an open range.
            .setEndUnixNano(Math.max(part.lastUnixNanos(), StepTimes.NANOS_PER_MILLI));
    QueryLogsRequest request =
        QueryLogsRequest.newBuilder()
            .setQuery(text)
            .setRange(range)
            .setStepNanos(part.intervalNanos())
            .build();
    QueryLogsResponse response = queries.execute(call, request, expression);
    statistics.add(response.getMetrics().getStatistics());
    return new Result(
        response.getMetrics().toBuilder().clearStatistics().build(),
        response.getStatistics().getWarningsList());
  }

  @Override
  public Optional<Result> join(List<Piece<Result>> pieces) {
    List<Piece<QueryResponse>> responses =
        pieces.stream().map(piece -> new Piece<>(piece.steps(), piece.result().response)).toList();
    return Optional.of(
        new Result(QueryResponses.join(responses, call.budget()).build(), List.of()));
  }

  @Override
  public boolean isComplete(Result result) {
    return result.warnings.isEmpty() && !result.hasAnnotations();
  }

  @Override
  public long sizeBytes(Result result) {
    return 2L * text.length() + QueryResponses.sizeBytes(result.response);
  }
}
