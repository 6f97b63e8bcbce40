package io.heliograph.cli.query;

import com.google.protobuf.Message;
import io.heliograph.api.text.TruncatedResult;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.ConfidenceIntervals;
import io.heliograph.api.v1.IntervalCounts;
import io.heliograph.api.v1.PercentileAccuracy;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceMetricSeries;
import io.heliograph.cli.text.Formats;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The result of a TraceQL or LogQL metric query, such as the Analyze page generates.
 *
 * @param isExact whether the values are exact percentiles of spans
 * @param isLowerBound whether a limit stopped the query, so that the true values can be higher
 * @param warnings notes on the result, including the accuracy of percentiles
 * @param response the server's response, for JSON output
 */
public record Aggregation(
    List<Group> groups,
    boolean isExact,
    boolean isLowerBound,
    List<String> warnings,
    QueryStatistics statistics,
    Message response) {

  /** Stands for the value of a field that a group lacks. */
  public static final String MISSING = "(none)";

  /**
   * The values of one group.
   *
   * @param fields the printable names and values of the grouping fields, in column order
   * @param timesUnixNano the end of the step of each value
   * @param valueCounts for a percentile of spans, their number for each value; otherwise empty
   * @param minValueCount the fewest spans that the percentile needs
   * @param confidence empty unless the result is an estimate
   */
  public record Group(
      Map<String, String> fields,
      List<Long> timesUnixNano,
      List<Double> values,
      List<Long> valueCounts,
      long minValueCount,
      ConfidenceIntervals confidence) {

    /** The values, with NaN for a percentile of too few spans. */
    public DoubleStream knownValues() {
      return IntStream.range(0, values.size())
          .mapToDouble(i -> hasTooFewSpans(i) ? Double.NaN : values.get(i));
    }

    public boolean hasTooFewSpans(int index) {
      return !valueCounts.isEmpty() && valueCounts.get(index) < minValueCount;
    }
  }

  /**
   * Runs a query. A TraceQL query starts with a selector, and a LogQL query with a function.
   *
   * @param step zero for one value per group
   * @param isExact requests exact percentiles of spans; those of log records always are
   */
  public static Aggregation run(
      HeliographClient client,
      String query,
      TimeRange range,
      Duration step,
      boolean isExact,
      Accuracy accuracy) {
    if (TraceQueryInput.isTraceql(query)) {
      QueryTraceMetricsResponse response =
          client
              .traceService()
              .queryTraceMetrics(
                  QueryTraceMetricsRequest.newBuilder()
                      .setQuery(query)
                      .setRange(range)
                      .setStepNanos(step.toNanos())
                      .setExact(isExact)
                      .setAccuracy(accuracy)
                      .build());
      List<Group> groups = response.getSeriesList().stream().map(Aggregation::group).toList();
      // A truncated query returns only exact steps. Without steps, it also returns the values that
      // more spans can only raise, such as a count, and omits the others, such as a mean.
      boolean isLowerBound =
          step.isZero()
              && TruncatedResult.isTruncated(response.getStatistics())
              && response.getStatistics().getCovered().getStartUnixNano()
                  > range.getStartUnixNano();
      return new Aggregation(
          groups,
          response.getPercentileAccuracy().getExact(),
          isLowerBound,
          Stream.concat(
                  accuracy(response).stream(),
                  response.getIntervalsList().stream().map(Aggregation::outcomes))
              .toList(),
          response.getStatistics(),
          response);
    }
    QueryLogsResponse.Builder response = QueryLogsResponse.newBuilder();
    try (Parts<QueryLogsResponse> parts =
        client.queryLogs(
            QueryLogsRequest.newBuilder()
                .setQuery(query)
                .setRange(range)
                .setAccuracy(accuracy)
                .setStepNanos(step.toNanos())
                .build())) {
      parts.forEachRemaining(response::mergeFrom);
    }
    return new Aggregation(
        response.getMetrics().getSeriesList().stream().map(Aggregation::group).toList(),
        false,
        false,
        response.getMetrics().getWarningsList(),
        response.getStatistics(),
        response.build());
  }

  private static List<String> accuracy(QueryTraceMetricsResponse response) {
    if (!response.hasPercentileAccuracy() || response.getStatistics().hasEstimate()) {
      return List.of();
    }
    PercentileAccuracy accuracy = response.getPercentileAccuracy();
    return List.of(
        accuracy.getExact()
            ? "percentiles are exact"
            : String.format(
                Locale.ROOT,
                "percentiles are estimates within %.1f%%",
                100 * accuracy.getMaxRelativeError()));
  }

  private static String outcomes(IntervalCounts counts) {
    return "intervals: %d complete, of which %d negative; %d without a second point, %d without a first"
        .formatted(
            counts.getCompleteCount(),
            counts.getNegativeCount(),
            counts.getMissingToCount(),
            counts.getMissingFromCount());
  }

  private static Group group(TraceMetricSeries series) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (KeyValue label : series.getLabelsList()) {
      boolean isMissing = label.getValue().getValueCase() == AnyValue.ValueCase.VALUE_NOT_SET;
      fields.put(
          Formats.printable(label.getKey()), isMissing ? MISSING : Formats.value(label.getValue()));
    }
    return new Group(
        fields,
        series.getTimesUnixNanoList(),
        series.getValuesList(),
        series.getValueCountsList(),
        series.getMinValueCount(),
        series.getConfidence());
  }

  private static Group group(QueriedSeries series) {
    Map<String, String> fields = new TreeMap<>();
    series
        .getLabelsMap()
        .forEach((name, value) -> fields.put(Formats.printable(name), Formats.printable(value)));
    return new Group(
        fields,
        series.getTimesUnixNanoList(),
        series.getValuesList(),
        List.of(),
        0,
        series.getConfidence());
  }
}
