package io.heliograph.query.usage;

import static io.heliograph.query.QueryFixture.TENANT;
import static io.heliograph.query.Telemetry.START_UNIX_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.heliograph.api.v1.GetUsageRequest;
import io.heliograph.api.v1.GetUsageResponse;
import io.heliograph.api.v1.ListSeriesRequest;
import io.heliograph.api.v1.LogPatternUsage;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.MetricServiceGrpc.MetricServiceBlockingStub;
import io.heliograph.api.v1.MetricUsage;
import io.heliograph.api.v1.OperationUsage;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.ServiceUsage;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Histogram;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The filter of each row of a usage report selects that row's items and no others, on shards. */
class RuleFiltersTest {

  private static final int SHARDS = 2;
  private static final TimeRange RANGE =
      TimeRange.newBuilder()
          .setStartUnixNano(START_UNIX_NANOS)
          .setEndUnixNano(START_UNIX_NANOS + 60_000_000_000L)
          .build();

  private static final List<String> NAMES =
      List.of(
          "a.b",
          "aXb",
          "say \"hi\" 'x'",
          "back\\slash`tick\\",
          "(a|b)*+?[c]{d}^$",
          "\" } || { true",
          "注文 ünï 🚀",
          "tab\tline\nbell\u0007\u0085",
          "%s <b>&amp;");

  private ShardedFixture cluster;
  private int spans;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = new ShardedFixture(directory, SHARDS);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private GetUsageResponse usage() {
    cluster.checkpoint();
    cluster.tick();
    return cluster
        .front()
        .stub(AdminServiceBlockingStub.class)
        .getUsage(GetUsageRequest.newBuilder().setLimit(1_000).build());
  }

  @Test
  @Tag("slow")
  void ofServicesOperationsAndMetrics() {
    List<Resource> resources = new ArrayList<>(NAMES.stream().map(Telemetry::resource).toList());
    resources.add(Resource.getDefaultInstance());
    resources.add(Telemetry.resource("unknown_service"));
    for (int i = 0; i < resources.size(); i++) {
      Resource resource = resources.get(i);
      for (String name : NAMES) {
        sendSpan(resource, name);
        sendMetric(i % SHARDS, resource, Telemetry.gauge(name, Telemetry.number(1)));
      }
      LogsData.Builder logs = Telemetry.logs("", List.of(record(string("x")))).toBuilder();
      logs.getResourceLogsBuilder(0).setResource(resource);
      cluster.send(i % SHARDS, Signal.LOGS, TENANT, logs.build());
    }

    GetUsageResponse usage = usage();

    assertThat(usage.getServicesList()).hasSize(NAMES.size() + 1);
    for (ServiceUsage service : usage.getServicesList()) {
      var signals = service.getSignalsList();
      assertThat(traces(signals.get(0).getFilter())).isEqualTo(signals.get(0).getItemCount());
      assertThat(lines(signals.get(1).getFilter())).hasSize((int) signals.get(1).getItemCount());
    }
    assertThat(usage.getOperationCount()).isEqualTo(NAMES.size() * (NAMES.size() + 1L));
    for (OperationUsage operation : usage.getOperationsList()) {
      assertThat(traces(operation.getFilter()))
          .as(operation.getFilter())
          .isEqualTo(operation.getSpanCount());
    }
    assertThat(usage.getMetricsList())
        .extracting(MetricUsage::getName)
        .containsExactlyInAnyOrderElementsOf(NAMES);
    for (MetricUsage metric : usage.getMetricsList()) {
      assertThat(series(metric.getFilter()))
          .as(metric.getFilter())
          .hasSize(resources.size())
          .allMatch(labels -> metric.getName().equals(labels.get("__name__")));
    }
  }

  @Test
  void ofTheMetricsOfAService() {
    NAMES.forEach(name ->
        sendMetric(0, Telemetry.resource(name), Telemetry.gauge("up", Telemetry.number(1))));
    sendMetric(1, Resource.getDefaultInstance(), Telemetry.gauge("up", Telemetry.number(1)));

    assertThat(usage().getServicesList())
        .hasSize(NAMES.size() + 1)
        .allSatisfy(service ->
            assertThat(series(service.getSignals(0).getFilter()))
                // Unlike a rule, a query also finds target_info, which is not stored.
                .filteredOn(labels -> !"target_info".equals(labels.get("__name__")))
                .extracting(labels -> labels.getOrDefault("job", "unknown_service"))
                .containsExactly(service.getService()));
  }

  @Test
  void ofAHistogram_selectsAllItsParts_andOfAGauge_noMetricWithASuffix() {
    HistogramDataPoint.Builder point =
        HistogramDataPoint.newBuilder()
            .setTimeUnixNano(START_UNIX_NANOS)
            .setCount(1)
            .setSum(1)
            .addBucketCounts(1);
    Histogram.Builder histogram =
        Histogram.newBuilder()
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)
            .addDataPoints(point);
    Resource shop = Telemetry.resource("shop");
    sendMetric(1, shop, Metric.newBuilder().setName("wait(s)").setHistogram(histogram).build());
    sendMetric(0, shop, Telemetry.gauge("jobs", Telemetry.number(1)));
    sendMetric(0, shop, Telemetry.gauge("jobs_count", Telemetry.number(1)));

    assertThat(usage().getMetricsList())
        .hasSize(3)
        .allSatisfy(metric -> {
          String name = metric.getName();
          var selected = series(metric.getFilter()).stream().map(one -> one.get("__name__"));
          if (name.startsWith("jobs")) {
            assertThat(selected).containsExactly(name);
          } else {
            assertThat(selected).contains(name + "_bucket", name + "_count", name + "_sum");
          }
        });
  }

  @Test
  void ofLogPatterns() {
    List<String> formats = new ArrayList<>();
    NAMES.forEach(name -> formats.add(name.replace("%", "%%") + " took %d ms"));
    formats.addAll(
        List.of(
            "job %d",
            "job %d failed",
            "job %d FAILED",
            "job stopped",
            "job %d\n\tat com.shop.Job.run(Job.java:1)\n\tat com.shop.Main.main(Main.java:2)",
            "%d",
            "padded %6d of -%<d.5 at 10.0.0.%<d:80",
            "started on Mon Jan  %d 2026 by cron",
            "{\"event\":\"fill\",\"qty\":%d}",
            "\u001b[31mred\u001b[0m %d\n",
            "long %02d " + "word. ".repeat(200),
            "many " + "(%1$02d)".repeat(170)));
    for (int shard = 0; shard < SHARDS; shard++) {
      for (String format : formats) {
        List<LogRecord> records =
            IntStream.of(1, 27).mapToObj(i -> record(string(format.formatted(i)))).toList();
        cluster.send(shard, Signal.LOGS, TENANT, Telemetry.logs("shop", records));
      }
    }

    List<String> selected = new ArrayList<>();
    for (LogPatternUsage pattern : usage().getLogPatternsList()) {
      List<String> lines = lines(pattern.getFilter());
      assertThat(lines).as(pattern.getFilter()).hasSize((int) pattern.getRecordCount());
      selected.addAll(lines);
    }

    assertThat(selected).containsExactlyInAnyOrderElementsOf(lines("{service_name=\"shop\"}"));
  }

  @Test
  void ofAMessageThatIsCutInSeveralPlaces_selectsAllItsLongForms() {
    List<LogRecord> records =
        IntStream.of(1, 1_000_000, 0)
            .mapToObj(i -> record(string("id " + i + " text".repeat(i == 0 ? 1 : 200))))
            .toList();
    cluster.send(0, Signal.LOGS, TENANT, Telemetry.logs("shop", records));

    assertThat(usage().getLogPatternsList())
        .filteredOn(pattern -> pattern.getTemplate().endsWith("…"))
        .hasSize(2)
        .allSatisfy(pattern -> assertThat(lines(pattern.getFilter())).hasSize(2));
  }

  @Test
  void ofAPatternOfMaps_isEmpty() {
    KeyValueList map = KeyValueList.newBuilder().addValues(Telemetry.text("a", "b")).build();
    LogRecord record = record(AnyValue.newBuilder().setKvlistValue(map));
    cluster.send(1, Signal.LOGS, TENANT, Telemetry.logs("shop", List.of(record)));

    assertThat(usage().getLogPatternsList())
        .extracting(LogPatternUsage::getFilter)
        .containsExactly("");
  }

  private static AnyValue.Builder string(String text) {
    return AnyValue.newBuilder().setStringValue(text);
  }

  private static LogRecord record(AnyValue.Builder body) {
    return LogRecord.newBuilder().setTimeUnixNano(START_UNIX_NANOS).setBody(body).build();
  }

  /** Sends a trace of one span. */
  private void sendSpan(Resource resource, String name) {
    Span span =
        Span.newBuilder()
            .setTraceId(Telemetry.traceId(spans))
            .setSpanId(Telemetry.traceId(spans).substring(8))
            .setName(name)
            .setStartTimeUnixNano(START_UNIX_NANOS)
            .setEndTimeUnixNano(START_UNIX_NANOS + 1)
            .build();
    ResourceSpans.Builder ofResource =
        ResourceSpans.newBuilder()
            .setResource(resource)
            .addScopeSpans(ScopeSpans.newBuilder().addSpans(span));
    TracesData trace = TracesData.newBuilder().addResourceSpans(ofResource).build();
    cluster.send(spans++ % SHARDS, Signal.TRACES, TENANT, trace);
  }

  private void sendMetric(int shard, Resource resource, Metric metric) {
    MetricsData request =
        MetricsData.newBuilder().addResourceMetrics(Telemetry.metrics(resource, metric)).build();
    cluster.send(shard, Signal.METRICS, TENANT, request);
  }

  private long traces(String query) {
    return cluster
        .front()
        .stub(TraceServiceBlockingStub.class)
        .searchTraces(SearchTracesRequest.newBuilder().setQuery(query).setLimit(1_000).build())
        .getTracesCount();
  }

  private List<String> lines(String query) {
    List<String> lines = new ArrayList<>();
    cluster
        .front()
        .stub(LogServiceBlockingStub.class)
        .queryLogs(
            QueryLogsRequest.newBuilder().setQuery(query).setRange(RANGE).setLimit(1_000).build())
        .forEachRemaining(part -> part.getLinesList().forEach(line -> lines.add(line.getLine())));
    return lines;
  }

  private List<Map<String, String>> series(String selector) {
    return cluster
        .front()
        .stub(MetricServiceBlockingStub.class)
        .listSeries(ListSeriesRequest.newBuilder().addSelectors(selector).setRange(RANGE).build())
        .getSeriesList()
        .stream()
        .map(one -> one.getLabelsMap())
        .toList();
  }
}
