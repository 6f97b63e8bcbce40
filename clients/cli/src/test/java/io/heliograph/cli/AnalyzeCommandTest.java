package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.ConfidenceIntervals;
import io.heliograph.api.v1.Estimate;
import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.api.v1.IntervalCounts;
import io.heliograph.api.v1.LogPattern;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.PercentileAccuracy;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceMetricSeries;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.api.v1.WarningKind;
import io.heliograph.cli.text.Terminal;
import io.heliograph.cli.tool.Links;
import io.heliograph.cli.tool.Toolbox;
import io.heliograph.client.HeliographClient;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class AnalyzeCommandTest {

  private static final String PERCENTILE =
      "{} | quantile_over_time(duration, .99) by (.http.route)";

  @AutoClose private final Console console = new Console();

  @Test
  void traceql_printsOneRowPerGroup_largestFirst_withAllDigitsOfCounts()
      throws InterruptedException {
    console.api.answer(
        TraceServiceGrpc.getQueryTraceMetricsMethod(),
        QueryTraceMetricsResponse.newBuilder()
            .addSeries(route(AnyValue.getDefaultInstance(), 3))
            .addSeries(route(AnyValue.newBuilder().setStringValue("/orders").build(), 12_345_678))
            .build());

    assertThat(console.run("analyze", "{} | count_over_time() by (.http.route)")).isZero();
    assertThat(console.out().replaceAll(" +", " ").lines())
        .containsExactly(".http.route VALUE", "/orders 12345678", "(none) 3");
    assertThat(((QueryTraceMetricsRequest) console.api.takeRequest()).getStepNanos()).isZero();
  }

  @Test
  void estimate_isMarked_andHasItsInterval() throws InterruptedException {
    console.api.answer(
        TraceServiceGrpc.getQueryTraceMetricsMethod(),
        QueryTraceMetricsResponse.newBuilder()
            .addSeries(
                route(AnyValue.getDefaultInstance(), 640)
                    .setConfidence(ConfidenceIntervals.newBuilder().addLower(310).addUpper(1200)))
            .setStatistics(
                truncated().toBuilder().clearWarnings().setEstimate(Estimate.getDefaultInstance()))
            .build());
    String query = "{} | count_over_time() by (.http.route)";

    assertThat(console.run("analyze", query, "--estimate")).isZero();
    assertThat(console.out().replaceAll(" +", " ").lines())
        .containsExactly(".http.route VALUE 95% INTERVAL", "(none) ≈640 310 to 1200");
    assertThat(console.err()).contains("estimated from a sample").doesNotContain("at least");
    assertThat(callTool(Map.of("query", query, "accuracy", "estimate")))
        .contains("(none)|≈640|310 to 1200");
    for (int call = 0; call < 2; call++) {
      assertThat(((QueryTraceMetricsRequest) console.api.takeRequest()).getAccuracy())
          .isEqualTo(Accuracy.ACCURACY_ESTIMATE);
    }
  }

  @Test
  void exactPercentiles_haveAllDigits_andShowTooFewSpans() throws InterruptedException {
    respondWith(PercentileAccuracy.newBuilder().setExact(true));

    assertThat(console.run("analyze", PERCENTILE, "--exact")).isZero();
    assertThat(console.out().replaceAll(" +", " ").lines())
        .containsExactly(".http.route VALUE SPANS", "(none) 1.234567891 99 (too few)");
    assertThat(console.err()).contains("percentiles are exact");
    assertThat(((QueryTraceMetricsRequest) console.api.takeRequest()).getExact()).isTrue();
  }

  @Test
  void tool_statesTheAccuracyOfTheResponse_notOfTheRequest() throws InterruptedException {
    respondWith(PercentileAccuracy.newBuilder().setMaxRelativeError(0.0906));

    assertThat(callTool(Map.of("query", PERCENTILE, "exact", true)))
        .contains("1.23457|", "estimates within 9.1%");
    assertThat(((QueryTraceMetricsRequest) console.api.takeRequest()).getExact()).isTrue();
  }

  @Test
  void intervals_reportThePointsThatTheTableOmits() {
    console.api.answer(
        TraceServiceGrpc.getQueryTraceMetricsMethod(),
        QueryTraceMetricsResponse.newBuilder()
            .addIntervals(
                IntervalCounts.newBuilder()
                    .setCompleteCount(9)
                    .setNegativeCount(1)
                    .setMissingToCount(3))
            .build());

    var _ = console.run("analyze", "{} | interval(end({}), start({})) | rate()");

    assertThat(console.err())
        .contains("9 complete, of which 1 negative; 3 without a second point, 0 without a first");
  }

  private void respondWith(PercentileAccuracy.Builder accuracy) {
    console.api.answer(
        TraceServiceGrpc.getQueryTraceMetricsMethod(),
        QueryTraceMetricsResponse.newBuilder()
            .addSeries(
                route(AnyValue.getDefaultInstance(), 1.234567891)
                    .addValueCounts(99)
                    .setMinValueCount(100))
            .setPercentileAccuracy(accuracy)
            .build());
  }

  @Test
  void tool_runsLogql_withOneRowPerStep() throws InterruptedException {
    QueriedSeries.Builder series =
        QueriedSeries.newBuilder()
            .putLabels("service_name", "ledger")
            .addTimesUnixNano(60_000_000_000L)
            .addValues(0.5)
            .addTimesUnixNano(120_000_000_000L)
            .addValues(7);
    console.api.answer(
        LogServiceGrpc.getQueryLogsMethod(),
        QueryLogsResponse.newBuilder()
            .setMetrics(QueryResponse.newBuilder().addSeries(series))
            .build());
    String query = "sum by (service_name) (rate({__search__=\"a OR b\"} [1m]))";

    assertThat(callTool(Map.of("query", query, "step", "1m")))
        .contains("ledger|1970-01-01 00:01:00.000|0.5", "ledger|1970-01-01 00:02:00.000|7");
    QueryLogsRequest request = (QueryLogsRequest) console.api.takeRequest();
    assertThat(request.getQuery()).isEqualTo(query);
    assertThat(request.getStepNanos()).isEqualTo(60_000_000_000L);
  }

  @ParameterizedTest
  @CsvSource({
    // Each group is VALUE/SPANS. A p99 needs 100 spans.
    "0.3/100 0.5/900, --fail-above=500ms, 0, pass: 2 values",
    "0.3/100 0.501/900, --fail-above=0.5, 6, regression: 1 of 2 values",
    "0.3/5 0.6/900, --fail-above=0.5, 6, regression: 1 of 2 values",
    "0.3/100, --fail-below=1, 6, regression: 1 of 1 value",
    "0.3/99 0.3/900, --fail-above=0.5, 3, too few values: 1 of 2 values",
    "0.9/99, --fail-above=0.5, 3, too few values",
    "'', --fail-above=0.5, 3, too few values: the result is empty"
  })
  void gate_distinguishesAPass_aRegression_andTooFewValues(
      String groups, String threshold, int status, String outcome) throws InterruptedException {
    QueryTraceMetricsResponse.Builder response = QueryTraceMetricsResponse.newBuilder();
    for (String group : Splitter.on(' ').omitEmptyStrings().split(groups)) {
      List<String> parts = Splitter.on('/').splitToList(group);
      response.addSeries(
          route(AnyValue.getDefaultInstance(), Double.parseDouble(parts.getFirst()))
              .addValueCounts(Long.parseLong(parts.getLast()))
              .setMinValueCount(100));
    }
    console.api.answer(TraceServiceGrpc.getQueryTraceMetricsMethod(), response.build());

    assertThat(console.run("analyze", PERCENTILE, threshold)).isEqualTo(status);
    assertThat(console.err()).contains(outcome);
    assertThat(((QueryTraceMetricsRequest) console.api.takeRequest()).getExact()).isTrue();

    response.setStatistics(truncated());
    console.api.answer(TraceServiceGrpc.getQueryTraceMetricsMethod(), response.build());
    assertThat(console.run("analyze", PERCENTILE, threshold)).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({"0.01, 0", "0.02, 6", "NaN, 3"})
  void gate_judgesPromqlToo(double value, int status) {
    console.api.answer(
        MetricServiceGrpc.getQueryMethod(),
        QueryResponse.newBuilder()
            .addSeries(QueriedSeries.newBuilder().addTimesUnixNano(1).addValues(value))
            .build());

    assertThat(console.run("metrics", "error_ratio", "--fail-above", "0.01")).isEqualTo(status);
  }

  @Test
  void gate_rejectsEstimates_andThresholdsThatNothingExceeds() {
    assertThat(console.run("analyze", PERCENTILE, "--fail-above=1", "--estimate")).isEqualTo(2);
    assertThat(console.run("analyze", PERCENTILE, "--fail-above=NaN")).isEqualTo(2);
    assertThat(console.run("metrics", "--fail-above=1")).isEqualTo(2);
  }

  private String callTool(Map<String, Object> arguments) {
    try (HeliographClient client = console.api.client(HeliographClient.Options.DEFAULT)) {
      Links links = new Links("http://host", Optional.empty());
      Toolbox tools =
          new Toolbox(McpTools.all(false), client, links, () -> Console.NOW, _ -> Optional.empty());
      return tools.call(tools.tool("analyze"), arguments).text();
    }
  }

  private static TraceMetricSeries.Builder route(AnyValue route, double count) {
    return TraceMetricSeries.newBuilder()
        .addLabels(KeyValue.newBuilder().setKey(".http.route").setValue(route))
        .addTimesUnixNano(1)
        .addValues(count);
  }

  private static QueryStatistics truncated() {
    long end = Console.NOW.getEpochSecond() * 1_000_000_000;
    return QueryStatistics.newBuilder()
        .addWarnings("search row limit exceeded (5); narrow the query")
        .setCovered(
            TimeRange.newBuilder().setStartUnixNano(end - 120_000_000_000L).setEndUnixNano(end))
        .build();
  }

  private String call(String name, String query) {
    try (HeliographClient client = console.api.client(HeliographClient.Options.DEFAULT)) {
      Toolbox tools =
          new Toolbox(
              McpTools.all(false),
              client,
              new Links("http://localhost", Optional.empty()),
              () -> Console.NOW,
              _ -> Optional.empty());
      return tools.call(tools.tool(name), Map.of("query", query)).text();
    }
  }

  @Test
  void truncatedEmptyResult_namesItsRange_andNeverSaysThatNothingMatches() {
    console.api.answer(
        TraceServiceGrpc.getQueryTraceMetricsMethod(),
        QueryTraceMetricsResponse.newBuilder().setStatistics(truncated()).build());
    String covered = "incomplete: only 2023-11-14 22:11:20 to 22:13:20 UTC was read completely";

    for (String format : List.of("table", "json")) {
      assertThat(console.run("analyze", "{} | rate()", "-o", format)).isEqualTo(5);
      assertThat(console.err())
          .contains("unknown: ", covered, "shorten the time range")
          .doesNotContain("nothing matches");
    }
    assertThat(console.out()).contains("\"covered\"");
    assertThat(call("analyze", "{} | rate()"))
        .contains("unknown: ", covered)
        .doesNotContain("nothing matches");
  }

  @Test
  void promqlResultWithoutAShard_isPartial_butNotOneWithAnAnnotation() {
    for (WarningKind kind :
        List.of(WarningKind.WARNING_KIND_SHARD_UNAVAILABLE, WarningKind.WARNING_KIND_ANNOTATION)) {
      console.api.answer(
          MetricServiceGrpc.getQueryMethod(),
          QueryResponse.newBuilder().addWarnings("w").putWarningKinds("w", kind).build());

      assertThat(console.run("metrics", "sum(up)"))
          .isEqualTo(kind == WarningKind.WARNING_KIND_ANNOTATION ? 3 : 5);
    }
  }

  @Test
  void partialTotals_areLowerBounds_exceptInPipedColumns() {
    console.api.answer(
        LogServiceGrpc.getGetLogPatternsMethod(),
        GetLogPatternsResponse.newBuilder()
            .setTotal(210)
            .setKinds(1)
            .addPatterns(LogPattern.newBuilder().setTemplate("done").setCount(210))
            .setStatistics(truncated())
            .build());

    console.run(new Terminal(80, false), "patterns");
    assertThat(console.out()).contains("≥210");
    console.run("patterns");
    assertThat(console.out()).contains(" 210").doesNotContain("≥");
    assertThat(console.err()).contains("totals are at least those shown");
    assertThat(call("find_log_patterns", "done")).contains("at least 210 records", "≥210");
  }

  @Test
  void sampledTotals_areNotLowerBounds() {
    QueryStatistics sampled =
        QueryStatistics.newBuilder()
            .setComplete(true)
            .setEstimate(Estimate.getDefaultInstance())
            .build();

    assertThat(patterns(LogPattern.newBuilder().setTemplate("done").setCount(210), sampled))
        .contains("210")
        .doesNotContain("at least", "≥", "incomplete");
  }

  @Test
  void truncatedCount_isALowerBound_butCoveredStepsAreExact() {
    console.api.answer(
        TraceServiceGrpc.getQueryTraceMetricsMethod(),
        QueryTraceMetricsResponse.newBuilder()
            .addSeries(route(AnyValue.getDefaultInstance(), 0))
            .setStatistics(truncated())
            .build());
    String query = "{} | count_over_time() by (.http.route)";

    console.run(new Terminal(80, false), "analyze", query);
    assertThat(console.out()).contains("≥0");
    assertThat(call("analyze", query)).contains("(none)|≥0");
    console.run("analyze", query);
    assertThat(console.out()).contains(" 0").doesNotContain("≥");
    assertThat(console.err()).contains("totals are at least those shown");
    assertThat(callTool(Map.of("query", query, "step", "1m"))).contains("|0").doesNotContain("≥");
  }

  @Test
  void trend_marksOmittedSteps_andTheZerosOfAPartialResult() {
    LogPattern.Builder pattern = LogPattern.newBuilder().setTemplate("done").setCount(2);
    assertThat(patterns(pattern, truncated())).contains("|" + "?".repeat(16) + "|");

    pattern.addTimeCounts(1).addTimeCounts(0).addTimeCounts(1);
    assertThat(patterns(pattern, QueryStatistics.newBuilder().addWarnings("corrupt page").build()))
        .contains("|▁?▁|");
    assertThat(patterns(pattern, QueryStatistics.newBuilder().setComplete(true).build()))
        .contains("|▁ ▁|");
  }

  private String patterns(LogPattern.Builder pattern, QueryStatistics statistics) {
    console.api.answer(
        LogServiceGrpc.getGetLogPatternsMethod(),
        GetLogPatternsResponse.newBuilder().addPatterns(pattern).setStatistics(statistics).build());
    return call("find_log_patterns", "done");
  }

  @Test
  void unreadSteps_areGaps() {
    long last = Console.NOW.toEpochMilli() * 1_000_000;
    QueryLogsResponse.Builder response = QueryLogsResponse.newBuilder().setStatistics(truncated());
    response.getMetricsBuilder().addSeriesBuilder().addTimesUnixNano(last).addValues(478);
    console.api.answer(LogServiceGrpc.getQueryLogsMethod(), response.build());

    assertThat(call("search_logs", "sum(count_over_time({a=\"b\"}[1m]))")).contains("- - - 478");
  }
}
