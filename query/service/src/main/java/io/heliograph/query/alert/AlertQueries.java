package io.heliograph.query.alert;

import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.logindex.LogIndex;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.promql.engine.QueryEvaluation;
import io.heliograph.promql.evaluation.Answer;
import io.heliograph.promql.evaluation.Query;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.evaluation.Steps;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.logql.LogqlQueries;
import io.heliograph.query.promql.PromqlQueries;
import io.heliograph.query.promql.StoreSeries;
import io.heliograph.query.traceql.TraceMetrics;
import io.heliograph.tracestore.TraceStore;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/** Evaluates what rules look at, at one time or at many. Thread-safe. */
public final class AlertQueries {

  /** The window of a TraceQL query's value: it covers the spans that began this long before it. */
  public static final long SPAN_WINDOW_MILLIS = 60_000;

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final MetricStore metrics;
  private final LogqlQueries logs;
  private final TraceMetrics traces;

  public AlertQueries(TraceStore traces, LogIndex logs, MetricStore metrics, InstantSource clock) {
    this.metrics = metrics;
    this.logs = new LogqlQueries(logs, clock);
    this.traces = new TraceMetrics(traces);
  }

  /**
   * The series of a PromQL expression.
   *
   * @param warnings gets what the answer lacks, a sentence each
   */
  public List<ValueSeries> promql(
      Call call, String text, Steps steps, Collection<String> warnings) {
    StoreSeries source = new StoreSeries(metrics, call.tenant(), call.budget());
    Answer answer =
        QueryEvaluation.evaluate(
            new Query(
                text,
                Parser.parse(text),
                steps,
                source,
                Query.Settings.DEFAULT,
                PromqlQueries.budget(call)));
    warnings.addAll(source.warnings());
    return series(answer.value(), steps);
  }

  /** The same of a metric query in LogQL. */
  public List<ValueSeries> logql(Call call, String text, Steps steps, Collection<String> warnings) {
    return series(logs.series(call, text, steps, warnings).value(), steps);
  }

  /**
   * The same of a metrics query in TraceQL. A single step looks at {@link #SPAN_WINDOW_MILLIS}, of
   * several each at the time since the one before it.
   */
  public List<ValueSeries> traceql(
      Call call, String text, Steps steps, Collection<String> warnings) {
    long window = steps.count() == 1 ? SPAN_WINDOW_MILLIS : steps.interval();
    long end = steps.start() + (steps.count() - 1) * steps.interval();
    QueryTraceMetricsRequest.Builder request =
        QueryTraceMetricsRequest.newBuilder()
            .setQuery(text)
            .setRange(
                TimeRange.newBuilder()
                    .setStartUnixNano((steps.start() - window) * NANOS_PER_MILLI)
                    .setEndUnixNano(end * NANOS_PER_MILLI));
    if (steps.count() > 1) {
      request.setStepNanos(window * NANOS_PER_MILLI);
    }
    QueryTraceMetricsResponse response = traces.answer(call, request.build());
    warnings.addAll(response.getStatistics().getWarningsList());
    return response.getSeriesList().stream()
        .map(series ->
            new ValueSeries(
                SpanLabels.of(series.getLabelsList()),
                series.getTimesUnixNanoList().stream()
                    .mapToLong(time -> time / NANOS_PER_MILLI)
                    .toArray(),
                series.getValuesList().stream().mapToDouble(Double::doubleValue).toArray()))
        .toList();
  }

  private static List<ValueSeries> series(Answer.Value value, Steps steps) {
    return switch (value) {
      case Answer.Value.Vector(List<SeriesValues> series) -> {
        List<ValueSeries> all = new ArrayList<>();
        series.forEach(one -> all.add(series(one.labels(), one.values(), steps)));
        yield all;
      }
      case Answer.Value.Scalar(StepValues numbers) -> List.of(series(Labels.EMPTY, numbers, steps));
      case Answer.Value.Text _, Answer.Value.Matrix _ ->
          throw ApiErrors.invalid("expression", "no vector (expected: a value a series)");
    };
  }

  private static ValueSeries series(Labels labels, StepValues present, Steps steps) {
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
