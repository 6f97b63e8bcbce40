package io.heliograph.query.baseline;

import io.heliograph.api.v1.ExpectedSeries;
import io.heliograph.api.v1.GetSeriesExpectationRequest;
import io.heliograph.api.v1.GetSeriesExpectationResponse;
import io.heliograph.api.v1.UsualSeries;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.ExprType;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.Expressions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Computes a chart's baseline bands and anomaly scores on demand, from stored data. Thread-safe.
 */
public final class SeriesExpectations {

  /** More bands than this would hide each other in a chart. */
  private static final int SERIES_MAX = 20;

  /** Low, high, the value itself and its score. */
  private static final int VALUES_PER_STEP = 4;

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final AlertQueries queries;

  public SeriesExpectations(AlertQueries queries) {
    this.queries = queries;
  }

  public GetSeriesExpectationResponse execute(Call call, GetSeriesExpectationRequest request) {
    check(request.getQuery());
    EvaluationSteps steps = ChartSteps.of(request);
    Set<Warning> warnings = new LinkedHashSet<>();
    List<ValueSeries> observed = queries.promql(call, request.getQuery(), steps, warnings);
    if (observed.size() > SERIES_MAX) {
      throw ApiErrors.invalid(
          "query",
          "returns too many series: "
              + observed.size()
              + " (expected: at most "
              + SERIES_MAX
              + ")");
    }
    call.budget()
        .reserve(ApiConversions.VALUE_BYTES * VALUES_PER_STEP * steps.count() * observed.size());
    long[] times =
        LongStream.range(0, steps.count())
            .map(step -> steps.start() + step * steps.interval())
            .toArray();
    GetSeriesExpectationResponse.Builder response =
        GetSeriesExpectationResponse.newBuilder().setStepNanos(steps.interval() * NANOS_PER_MILLI);
    for (long time : times) {
      response.addTimesUnixNano(time * NANOS_PER_MILLI);
    }
    Map<Labels, ValueSeries> histories =
        observed.isEmpty() ? Map.of() : histories(call, request.getQuery(), times, warnings);
    for (ValueSeries series : observed) {
      ValueSeries none = new ValueSeries(series.labels(), new long[0], new double[0]);
      ValueSeries history = histories.getOrDefault(series.labels(), none);
      response.addSeries(
          UsualSeries.newBuilder()
              .putAllLabels(series.labels().toMap())
              .setValues(values(series, times, BaselineTraining.of(history, times))));
    }
    return response
        .setStatistics(ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()))
        .build();
  }

  private static void check(String query) {
    ExprType type = Expressions.parse("query", query).type();
    if (type != ExprType.VECTOR && type != ExprType.SCALAR) {
      throw ApiErrors.invalid("query", "a " + type + " (expected: an instant vector or a scalar)");
    }
  }

  private Map<Labels, ValueSeries> histories(
      Call call, String query, long[] times, Set<Warning> warnings) {
    EvaluationSteps trainingSteps = BaselineTraining.history(times[0], times[times.length - 1]);
    return queries.promql(call, query, trainingSteps, warnings).stream()
        .collect(Collectors.toMap(ValueSeries::labels, Function.identity()));
  }

  private static ExpectedSeries values(
      ValueSeries series, long[] times, List<Optional<BaselineRange>> baselines) {
    ExpectedSeries.Builder values = ExpectedSeries.newBuilder();
    int next = 0;
    for (int step = 0; step < times.length; step++) {
      boolean isPresent =
          next < series.unixMillis().length && series.unixMillis()[next] == times[step];
      double value = isPresent ? series.values()[next++] : Double.NaN;
      Optional<BaselineRange> range = baselines.get(step);
      values
          .addSeen(value)
          .addLow(range.map(BaselineRange::low).orElse(Double.NaN))
          .addHigh(range.map(BaselineRange::high).orElse(Double.NaN))
          .addScore(range.map(known -> (float) known.score(value)).orElse(Float.NaN));
    }
    return values.build();
  }
}
