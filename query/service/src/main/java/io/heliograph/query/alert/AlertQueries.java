package io.heliograph.query.alert;

import io.heliograph.base.warning.Warning;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlQuery;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.cache.CachedPromql;
import io.heliograph.query.cache.CachedTraceql;
import io.heliograph.query.cache.ResultCache;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.logql.LogqlQueries;
import io.heliograph.query.promql.PromqlQueries;
import io.heliograph.query.promql.ShardedSeries;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.traceql.SpanWindows;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** Evaluates rule expressions at one or more steps. Thread-safe. */
public final class AlertQueries {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Shards shards;
  private final InstantSource clock;
  private final Metrics metrics;
  private final LogqlQueries logs;
  private final SpanWindows traces;

  public AlertQueries(Shards shards, InstantSource clock) {
    this.shards = shards;
    this.clock = clock;
    this.metrics = new Metrics(shards);
    this.logs = new LogqlQueries(new Logs(shards), clock);
    this.traces = new SpanWindows(shards);
  }

  /** Evaluates TraceQL through a result cache of its own, from which no user's query evicts. */
  public CachedTraceql cachedTraceql(long maxBytes) {
    return new CachedTraceql(new ResultCache(shards, maxBytes), shards);
  }

  /** The same for PromQL. */
  public CachedPromql cachedPromql(long maxBytes) {
    return new CachedPromql(
        new ResultCache(shards, maxBytes), metrics, new PromqlQueries(metrics, clock));
  }

  public Shards shards() {
    return shards;
  }

  public InstantSource clock() {
    return clock;
  }

  /** The series for one evaluation of a PromQL expression. */
  public ShardedSeries series(Call call) {
    return new ShardedSeries(metrics, call);
  }

  /**
   * Evaluates a PromQL expression.
   *
   * @param warnings receives one sentence per reason that the result is incomplete
   */
  public List<ValueSeries> promql(
      Call call, String text, EvaluationSteps steps, Collection<Warning> warnings) {
    return series(promqlValues(call, text, steps, warnings), steps);
  }

  /** As {@link #promql}, with the values of histograms. */
  public List<SeriesValues> promqlValues(
      Call call, String text, EvaluationSteps steps, Collection<Warning> warnings) {
    ShardedSeries source = series(call);
    PromqlResult outcome =
        QueryEvaluation.evaluate(
            new PromqlQuery(
                text,
                Parser.parse(text),
                steps,
                source,
                PromqlQuery.Settings.DEFAULT,
                PromqlQueries.budget(call)));
    warnings.addAll(source.warnings());
    return vector(outcome.value());
  }

  /** Evaluates a LogQL metric query. */
  public List<ValueSeries> logql(
      Call call, String text, EvaluationSteps steps, Collection<Warning> warnings) {
    return series(vector(logs.series(call, text, steps, warnings).value()), steps);
  }

  /**
   * Evaluates a TraceQL metrics query. Each value covers the spans that ended in the window before
   * its step.
   */
  public List<ValueSeries> traceql(
      Call call,
      String text,
      EvaluationSteps steps,
      long windowMillis,
      Collection<Warning> warnings) {
    SpanWindows.Result result =
        traces.evaluate(
            call,
            text,
            io.heliograph.traceql.metrics.MetricSteps.windows(
                steps.start() * NANOS_PER_MILLI,
                steps.interval() * NANOS_PER_MILLI,
                steps.count(),
                windowMillis * NANOS_PER_MILLI));
    warnings.addAll(result.warnings());
    List<ValueSeries> series = new ArrayList<>();
    for (SpanWindows.Values one : result.series()) {
      ValueSeries values = ValueSeries.of(SpanLabels.of(one.labels()), steps, one.values());
      call.budget().reserve((long) (Long.BYTES + Double.BYTES) * values.values().length);
      series.add(values);
    }
    return series;
  }

  private static List<ValueSeries> series(List<SeriesValues> vector, EvaluationSteps steps) {
    return vector.stream().map(one -> series(one.labels(), one.values(), steps)).toList();
  }

  private static List<SeriesValues> vector(PromqlResult.Value value) {
    return switch (value) {
      case PromqlResult.Value.Vector(List<SeriesValues> series) -> series;
      case PromqlResult.Value.Scalar(StepValues numbers) ->
          List.of(new SeriesValues(Labels.EMPTY, false, numbers));
      case PromqlResult.Value.Text _, PromqlResult.Value.Matrix _ ->
          throw ApiErrors.invalid(
              "expression", "wrong result type (expected: an instant vector or a scalar)");
    };
  }

  private static ValueSeries series(Labels labels, StepValues present, EvaluationSteps steps) {
    long[] times = new long[present.steps()];
    double[] values = new double[present.steps()];
    int count = 0;
    for (int step = 0; step < present.steps(); step++) {
      if (present.isPresent(step)) {
        times[count] = steps.start() + step * steps.interval();
        values[count++] = present.isHistogram(step) ? 0 : present.floatAt(step);
      }
    }
    return new ValueSeries(labels, Arrays.copyOf(times, count), Arrays.copyOf(values, count));
  }
}
