package io.heliograph.query.cache;

import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.Estimate;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.query.logql.SampledStatistics;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.traceql.FromSample;
import io.heliograph.query.traceql.TraceMetrics;
import io.heliograph.query.traceql.TraceMetrics.Found;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.Estimation;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.metrics.CoveredSeries;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SeriesSplice;
import io.heliograph.traceql.metrics.SpanMetricSeries;
import io.heliograph.traceql.metrics.SpanSeriesQuery;
import io.heliograph.traceql.metrics.WeightedSteps;
import io.heliograph.traceql.syntax.MetricExpr;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.tracestore.catalogue.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Aggregates spans for the requests that can allow an estimate. Rules and analyses use {@link
 * CachedTraceql} instead, which is always exact. Thread-safe.
 */
public final class EstimatedSpans {

  private final Estimator estimator;
  private final CachedTraceql exact;
  private final Shards shards;

  public EstimatedSpans(Estimator estimator, CachedTraceql exact, Shards shards) {
    this.estimator = estimator;
    this.exact = exact;
    this.shards = shards;
  }

  /** Each function over spans is estimated and refined by itself, and operators follow. */
  public QueryTraceMetricsResponse metrics(Call call, QueryTraceMetricsRequest request) {
    Query.Metrics query = TraceMetrics.query(request);
    if (request.getAccuracy() == Accuracy.ACCURACY_UNSPECIFIED
        || request.getExact()
        || SpanSeriesQuery.isExact(query)) {
      return exact.execute(call, request);
    }
    MetricSteps steps = TraceMetrics.steps(request);
    int exemplars = TraceMetrics.exemplars(request);
    List<Outcome<Found, Found>> estimates = new ArrayList<>();
    Found found =
        CachedTraceql.combine(
            call,
            query,
            steps,
            alone -> {
              SpanFunction function = new SpanFunction(call, alone, steps, exemplars);
              Outcome<Found, Found> outcome = estimator.run(call, request.getAccuracy(), function);
              if (outcome.estimate().isEmpty()) {
                return outcome.exact().orElseThrow().value();
              }
              estimates.add(outcome);
              return function.join(outcome);
            });
    if (estimates.isEmpty()) {
      return TraceMetrics.response(call, request, query, found);
    }
    if (found.truncation().isPresent()) {
      // One function has neither all steps nor an estimate, and no response can describe both.
      return exact.execute(call, request);
    }
    long from = estimates.stream().mapToLong(Outcome::exactFromUnixNanos).max().orElseThrow();
    if (steps.count() > 1) {
      from =
          steps.unixNanos(
              CoveredSeries.firstStep(query.expression(), steps, new Truncation(from)) - 1);
    }
    Estimate.Builder sample =
        estimates
            .getFirst()
            .message(call)
            .setRefinable(estimates.stream().anyMatch(Outcome::isRefinable));
    // The outcomes of intervals are not estimated.
    QueryTraceMetricsResponse.Builder response =
        TraceMetrics.response(call, request, query, found).toBuilder().clearIntervals();
    response
        .getStatisticsBuilder()
        .setComplete(false)
        .setEstimate(sample)
        .setCovered(ApiConversions.covered(from, request.getRange().getEndUnixNano()));
    return response.build();
  }

  /** A query that is a single function over spans. */
  private final class SpanFunction implements EstimableQuery<Found, Found> {
    private final Call call;
    private final Query.Metrics query;
    private final MetricSteps steps;
    private final int exemplars;

    private record Key(String query, MetricSteps steps, int exemplars) {}

    SpanFunction(Call call, Query.Metrics query, MetricSteps steps, int exemplars) {
      this.call = call;
      this.query = query;
      this.steps = steps;
      this.exemplars = exemplars;
    }

    @Override
    public Object key() {
      return new Key(Printer.print(query), steps, exemplars);
    }

    @Override
    public TimeRange range() {
      return TimeRange.closed(steps.startUnixNanos(), steps.endUnixNanos());
    }

    @Override
    public Signal store() {
      return Signal.TRACES;
    }

    /** The progress of a single step is the time that its scan has reached. */
    @Override
    public Read<Found> exact() {
      Found found = exact.resumable(call, query, steps, exemplars);
      return new Read<>(
          found,
          found.warnings(),
          found.truncation().map(read -> steps.count() == 1 ? read : wholeSteps(read)));
    }

    private Truncation wholeSteps(Truncation read) {
      int first = CoveredSeries.firstStep(query.expression(), steps, read);
      return first == steps.count()
          ? Truncation.NOTHING_COVERED
          : Truncation.after(steps.unixNanos(first - 1));
    }

    @Override
    public Optional<Read<Found>> estimate(long rows) {
      return new TraceMetrics(shards)
          .estimate(call, query, steps, exemplars, rows)
          .map(sample -> {
            Found found = sample.value().found(steps);
            return new Read<>(
                found,
                found.warnings(),
                sample.size().withMatches(sample.value().total().matchedUnits()));
          });
    }

    @Override
    public long sizeBytes(Found estimate) {
      return TraceqlSteps.seriesBytes(estimate);
    }

    Found join(Outcome<Found, Found> outcome) {
      List<SpanMetricSeries> series = outcome.estimate().orElseThrow().value().series();
      int first =
          CoveredSeries.firstStep(
              query.expression(), steps, new Truncation(outcome.exactFromUnixNanos()));
      if (first < steps.count() && query.expression() instanceof MetricExpr.OverTime function) {
        SeriesSplice splice = new SeriesSplice(function, steps);
        series =
            splice.withEstimates(series, first, outcome.exact().orElseThrow().value().series());
        series = splice.withExemplars(series, exemplars);
      }
      WeightedSteps weighted = new WeightedSteps(steps);
      weighted.add(outcome.estimate().orElseThrow().value().weighted());
      outcome.exact().ifPresent(read -> weighted.add(read.value().weighted()));
      return new Found(steps, series, List.of(), weighted, outcome.warnings(), Optional.empty());
    }
  }

  /** Lists attribute keys or values. The cache keeps no listings, so they are not refinable. */
  public <T, M> M listing(
      Call call,
      Accuracy accuracy,
      TimeRange range,
      Supplier<Listing<T>> all,
      LongFunction<Optional<FromSample<Listing<T>>>> sampled,
      BiFunction<List<T>, QueryStatistics, M> response) {
    Estimation<Listing<T>, Listing<T>> reads =
        new Estimation<>(
            call.budget(),
            () -> read(all.get(), SampledRows.NONE),
            rows -> sampled.apply(rows).map(found -> read(found.value(), found.size())));
    Outcome<Listing<T>, Listing<T>> outcome =
        SampledStatistics.allowsEstimate(accuracy)
            ? estimator.first(reads, range, () -> {})
            : Outcome.of(reads, Optional.empty(), false);
    if (outcome.estimate().isPresent()) {
      return response.apply(
          outcome.estimate().get().value().entries(),
          outcome.statistics(call, Long.MAX_VALUE, range.endUnixNanos()));
    }
    Listing<T> found = outcome.exact().orElseThrow().value();
    return response.apply(found.entries(), ApiConversions.statistics(found.outcome()));
  }

  private static <T> Read<Listing<T>> read(Listing<T> found, SampledRows sample) {
    SampledRows size = sample.withMatches(found.entries().isEmpty() ? 0 : Long.MAX_VALUE);
    return new Read<>(found, found.outcome().warnings(), found.outcome().truncation(), size);
  }
}
