package io.heliograph.query.cache;

import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.traceql.TraceMetrics;
import io.heliograph.query.traceql.TraceMetrics.Found;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.metrics.IntervalTally;
import io.heliograph.traceql.metrics.MetricSteps;
import io.heliograph.traceql.metrics.SeriesSplice;
import io.heliograph.traceql.metrics.SpanMetricSeries;
import io.heliograph.traceql.metrics.WeightedSteps;
import io.heliograph.traceql.syntax.MetricExpr;
import io.heliograph.traceql.syntax.Query;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Evaluates TraceQL metrics queries through the result cache. It caches the series of each function
 * over spans, and applies arithmetic, thresholds and rankings on each call. Thread-safe.
 */
public final class CachedTraceql {

  private final ResultCache cache;
  private final Shards shards;

  public CachedTraceql(ResultCache cache, Shards shards) {
    this.cache = cache;
    this.shards = shards;
  }

  /** The same as {@link TraceMetrics#execute}; statistics count only what this call evaluated. */
  public QueryTraceMetricsResponse execute(Call call, QueryTraceMetricsRequest request) {
    TraceMetrics metrics = new TraceMetrics(shards);
    return cache.isBypassed(call)
        ? metrics.execute(call, request)
        : ResultCache.withFallback(
            call, () -> find(call, request), () -> metrics.execute(call, request));
  }

  private QueryTraceMetricsResponse find(Call call, QueryTraceMetricsRequest request) {
    MetricSteps steps = TraceMetrics.steps(request);
    Query.Metrics query = TraceMetrics.query(request);
    int exemplars = TraceMetrics.exemplars(request);
    return TraceMetrics.response(
        call,
        request,
        query,
        combine(call, query, steps, alone -> series(call, alone, steps, exemplars, false)));
  }

  /** Applies a query's operators to the results of its functions over spans. */
  static Found combine(
      Call call, Query.Metrics query, MetricSteps steps, Function<Query.Metrics, Found> functions) {
    Set<Warning> warnings = new LinkedHashSet<>();
    List<Optional<Truncation>> truncations = new ArrayList<>();
    Map<String, IntervalTally> intervals = new LinkedHashMap<>();
    WeightedSteps weighted = new WeightedSteps(steps);
    List<SpanMetricSeries> series =
        SeriesSplice.refine(
            query.expression(),
            function -> {
              Found found = functions.apply(new Query.Metrics(function, query.hints()));
              warnings.addAll(found.warnings());
              truncations.add(found.truncation());
              found.intervals().forEach(tally -> intervals.putIfAbsent(tally.stage(), tally));
              weighted.add(found.weighted());
              return found.series();
            },
            call.budget());
    return new Found(
        steps,
        series,
        List.copyOf(intervals.values()),
        weighted,
        List.copyOf(warnings),
        Truncation.ofAll(truncations.stream()));
  }

  /** Evaluates one function, in parts wherever that lets the next call continue. */
  Found resumable(Call call, Query.Metrics function, MetricSteps steps, int exemplars) {
    TimeRange range = TimeRange.closed(steps.startUnixNanos(), steps.endUnixNanos());
    Supplier<Found> plain =
        () -> new TraceMetrics(shards).evaluate(call, function, steps, range, exemplars);
    return cache.isBypassed(call)
        ? plain.get()
        : ResultCache.withFallback(
            call, () -> series(call, function, steps, exemplars, true), plain);
  }

  private Found series(
      Call call, Query.Metrics query, MetricSteps steps, int exemplars, boolean splitsTraces) {
    Optional<TraceqlWindow> window =
        exemplars == 0
            ? TraceqlWindow.of(shards, call, query, steps, splitsTraces)
            : Optional.empty();
    if (window.isPresent()) {
      return cache.get(call, Signal.TRACES, window.get()).found();
    }
    if (exemplars == 0 || !(query.expression() instanceof MetricExpr.OverTime function)) {
      return cache.get(
          call, Signal.TRACES, new TraceqlSteps(shards, call, query, steps, exemplars));
    }
    TraceqlSteps perStep =
        new TraceqlSteps(shards, call, query, steps, TraceqlSteps.EXEMPLAR_PER_STEP);
    Found found = cache.get(call, Signal.TRACES, perStep);
    List<SpanMetricSeries> chosen =
        new SeriesSplice(function, steps).withExemplars(found.series(), exemplars);
    return new Found(
        steps, chosen, found.intervals(), found.weighted(), found.warnings(), found.truncation());
  }
}
