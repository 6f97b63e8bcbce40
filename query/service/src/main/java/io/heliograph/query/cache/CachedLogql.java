package io.heliograph.query.cache;

import com.google.common.collect.Range;
import com.google.common.math.LongMath;
import io.heliograph.api.v1.EvaluationStatistics;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ResponseStream;
import io.heliograph.query.logql.LogqlEstimate;
import io.heliograph.query.logql.LogqlQueries;
import io.heliograph.query.logql.LogqlResult;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Evaluates LogQL metric queries through the result cache, or estimates them. Thread-safe. */
public final class CachedLogql {

  /** Matches the template function that reads the clock. A false match only disables caching. */
  private static final Pattern NOW = Pattern.compile("\\bnow\\b");

  private final ResultCache cache;
  private final Estimator estimator;
  private final LogqlQueries queries;

  public CachedLogql(ResultCache cache, Estimator estimator, LogqlQueries queries) {
    this.cache = cache;
    this.estimator = estimator;
    this.queries = queries;
  }

  /** The same as {@link LogqlQueries#execute}; statistics count only what this call evaluated. */
  public void execute(
      Call call, QueryLogsRequest request, ResponseStream<QueryLogsResponse> responses)
      throws InterruptedException {
    if (LogqlQueries.parse("query", request.getQuery()) instanceof MetricExpr metric) {
      Metrics query = new Metrics(call, request, metric);
      call.shards().readsFrom(() -> query.lines().startUnixNanos());
      responses.send(query.response(estimator.run(call, request.getAccuracy(), query)));
    } else {
      queries.execute(call, request, responses);
    }
  }

  /** One metric query. Confined to the thread of the call. */
  private final class Metrics implements EstimableQuery<LogqlResult, LogqlEstimate> {
    private final Call call;
    private final QueryLogsRequest request;
    private final MetricExpr metric;
    private final StepTimes grid;
    private final List<EvaluationStatistics> statistics = new ArrayList<>();

    /**
     * The time from which the last exact evaluation has cached its steps, or the buckets of its
     * windows.
     */
    private long cachedFromUnixNanos;

    Metrics(Call call, QueryLogsRequest request, MetricExpr metric) {
      this.call = call;
      this.request = request;
      this.metric = metric;
      this.grid = StepTimes.of(LogqlQueries.steps(request));
    }

    @Override
    public Object key() {
      return request.toBuilder().clearAccuracy().build();
    }

    @Override
    public Signal store() {
      return Signal.LOGS;
    }

    /** An instant query progresses through its window. */
    @Override
    public TimeRange range() {
      return new TimeRange(
          grid.count() > 1 ? grid.firstUnixNanos() : lines().startUnixNanos(),
          LongMath.saturatedAdd(grid.lastUnixNanos(), 1));
    }

    /** Contains the times of the steps and of their lines. */
    private TimeRange lines() {
      Range<Long> times =
          new LogqlSteps(queries, call, request.getQuery(), metric, grid)
              .reads().stream()
                  .reduce(Range.closed(grid.firstUnixNanos(), grid.lastUnixNanos()), Range::span);
      return new TimeRange(
          Math.max(1, times.lowerEndpoint()), LongMath.saturatedAdd(times.upperEndpoint(), 1));
    }

    @Override
    public Read<LogqlResult> exact() {
      boolean isCached = !cache.isBypassed(call) && !readsClock(metric);
      cachedFromUnixNanos = isCached ? Long.MIN_VALUE : Long.MAX_VALUE;
      LogqlResult result = isCached ? cached() : queries.evaluate(call, request, metric);
      return new Read<>(
          result,
          result.warnings(),
          result
              .truncation()
              .map(steps -> grid.count() > 1 ? steps : new Truncation(cachedFromUnixNanos)));
    }

    private LogqlResult cached() {
      String text = request.getQuery();
      LogqlInstant.Evaluator evaluator =
          (part, steps, isCached) -> get(part, LogqlQueries.metric(part), steps, isCached);
      return LogqlInstant.of(metric, grid)
          .flatMap(instant ->
              ResultCache.withFallback(
                  call, () -> instant.evaluate(call, text, evaluator), Optional::empty))
          .orElseGet(() -> get(text, metric, grid, true))
          .with(QueryResponses.total(statistics));
    }

    private LogqlResult get(String text, MetricExpr part, StepTimes steps, boolean isCached) {
      LogqlSteps query = new LogqlSteps(queries, call, text, part, steps);
      LogqlResult result = isCached ? cache.get(call, Signal.LOGS, query) : query.evaluate();
      statistics.addAll(query.statistics());
      if (isCached) {
        cachedFromUnixNanos =
            Math.max(
                cachedFromUnixNanos,
                result
                    .truncation()
                    .map(Truncation::coveredFromUnixNanos)
                    .orElse(steps.firstUnixNanos()));
      }
      return result;
    }

    @Override
    public Optional<Read<LogqlEstimate>> estimate(long rows) {
      LogqlEstimate found = queries.estimate(call, request, metric, lines(), rows);
      return Optional.of(new Read<>(found, found.warnings(), found.sample()));
    }

    @Override
    public long sizeBytes(LogqlEstimate estimate) {
      return 2 * QueryResponses.sizeBytes(estimate.metrics());
    }

    QueryLogsResponse response(Outcome<LogqlResult, LogqlEstimate> outcome) {
      if (outcome.estimate().isEmpty()) {
        return outcome.exact().orElseThrow().value().response(call, request);
      }
      long from = outcome.exactFromUnixNanos();
      long firstStep =
          grid.count() > 1 ? LogqlResult.firstStepFrom(from, grid.inMillis()) : Long.MAX_VALUE;
      QueryResponse exact =
          outcome
              .exact()
              .map(found -> found.value().metrics())
              .orElse(QueryResponse.getDefaultInstance());
      long end = LongMath.saturatedAdd(request.getRange().getEndUnixNano(), 1);
      return QueryLogsResponse.newBuilder()
          .setMetrics(outcome.estimate().get().value().refinedBy(exact, firstStep))
          .setStatistics(outcome.statistics(call, grid.count() > 1 ? firstStep : from, end))
          .build();
    }
  }

  private static boolean readsClock(MetricExpr metric) {
    return metric.aggregations().values().stream()
        .flatMap(aggregation -> aggregation.query().stages().stream())
        .anyMatch(CachedLogql::readsClock);
  }

  private static boolean readsClock(Stage stage) {
    return switch (stage) {
      case Stage.LineFormat format -> NOW.matcher(format.template()).find();
      case Stage.LabelFormat labels ->
          labels.formats().stream().anyMatch(format -> NOW.matcher(format.source()).find());
      default -> false;
    };
  }
}
