package io.heliograph.analysis;

import static io.heliograph.query.QueryFixture.TENANT;
import static io.heliograph.query.Telemetry.START_UNIX_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.heliograph.api.v1.GetHostRequest;
import io.heliograph.api.v1.GetHostResponse;
import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.HostSeries;
import io.heliograph.api.v1.HostServiceGrpc.HostServiceBlockingStub;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Failures;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Twenty minutes of metrics with known values, on one server and on three shards. */
class HostApiTest {

  private static final int SECONDS = 1_200;
  private static final TimeRange RANGE =
      TimeRange.newBuilder().setStartUnixNano(time(0)).setEndUnixNano(time(SECONDS)).build();

  @TempDir static Path directory;

  private static ShardedFixture single;
  private static ShardedFixture sharded;
  private static int sent;

  @BeforeAll
  static void send() {
    single = AnalysisFixture.cluster(directory.resolve("single"), 1);
    sharded = AnalysisFixture.cluster(directory.resolve("sharded"), 3);
    // The Collector's attribute names. The CPU is saturated from second 600 to 630.
    system("host.name=db-1.example.com", "state", "direction", "device", "mountpoint");
    // An SDK reports the same host again, with the names of the conventions.
    system("host.name=app-1 service.name=a", "cpu.mode", "disk.io.direction", "system.device", "x");
    system("host.name=app-1 service.name=b", "cpu.mode", "disk.io.direction", "system.device", "x");
    nodeExporter();
    kubernetes();
    span("service.name=orders host.name=DB-1 deployment.environment.name=production", 700);
    span("service.name=canary host.name=db-1 deployment.environment=staging", 700);
    span("service.name=cart host.name=cart-1", 700);
    span("service.name=batch k8s.pod.name=job-1 k8s.namespace.name=shop", 100);
    span("service.name=catalog k8s.pod.name=catalog-1 host.name=app-1", 700);
    span("service.name=mail k8s.pod.name=mail-1 host.name=mail-1.mail.svc", 700);
    span("service.name=mail k8s.pod.name=%1$s-x7k host.name=%1$s".formatted("m".repeat(63)), 700);
    span("service.name=legacy host.name=10.0.0.7", 700);
    log("service.name=postgres host.name=edge-1 deployment.environment.name=production");
    single.tick();
    sharded.tick();
  }

  @AfterAll
  static void close() {
    single.close();
    sharded.close();
  }

  private static void system(
      String host, String state, String direction, String device, String mount) {
    IntToDoubleFunction busy = second -> 0.25 * second + 0.75 * Math.clamp(second - 600, 0, 30);
    IntToDoubleFunction rest = second -> (second - busy.applyAsDouble(second)) / 2;
    String read = direction + "=read " + device + "=";
    metrics(
        host,
        counter("system.cpu.time", "s", state + "=user", busy),
        counter("system.cpu.time", "s", state + "=idle", rest),
        counter("system.cpu.time", "s", state + "=iowait", rest),
        gauge("system.memory.usage", "By", "state=used", 600),
        gauge("system.memory.usage", "By", "state=free", 400),
        gauge("system.memory.usage", "By", "state=slab_reclaimable", 50),
        gauge("system.filesystem.usage", "By", "state=used " + mount + "=/", 70),
        gauge("system.filesystem.usage", "By", "state=free " + mount + "=/", 30),
        gauge("system.filesystem.usage", "By", "state=used type=squashfs mountpoint=/snap", 9),
        counter("system.disk.io", "By", read + "sda", second -> 100.0 * second),
        counter("system.disk.io", "By", read + "sda1", second -> 100.0 * second),
        // It restarts at second 900.
        counter("system.disk.io", "By", read + "sdb", second -> 20.0 * (second % 900)),
        counter("system.network.io", "By", "direction=transmit device=eth0", second -> 7 * second),
        counter("system.network.io", "By", "direction=transmit device=lo", second -> 99 * second));
  }

  private static void nodeExporter() {
    metrics(
        "service.name=node service.instance.id=10.0.0.9:9100",
        gauge("node_uname_info", "", "nodename=edge-1", 1),
        counter("node_cpu_seconds_total", "", "mode=system", second -> 0.9 * second),
        counter("node_cpu_seconds_total", "", "mode=idle", second -> 0.1 * second),
        gauge("node_memory_MemTotal_bytes", "", "", 1_000),
        gauge("node_memory_MemAvailable_bytes", "", "", 800));
    metrics(
        "service.name=node service.instance.id=10.0.0.7:9100",
        gauge("node_memory_MemTotal_bytes", "", "", 1_000));
  }

  private static void kubernetes() {
    metrics(
        "k8s.node.name=node-1",
        gauge("k8s.node.cpu.usage", "{cpu}", "", 1.5),
        gauge("k8s.node.memory.working_set", "By", "", 300),
        gauge("k8s.node.memory.available", "By", "", 900));
    for (String pod : List.of("cart-1 k8s.namespace.name=shop", "web-0 k8s.namespace.name=shop")) {
      metrics(
          "k8s.node.name=node-1 k8s.pod.name=" + pod,
          counter("k8s.pod.cpu.time", "s", "", second -> pod.startsWith("web") ? second : 0),
          gauge("k8s.pod.memory.working_set", "By", "", 50));
    }
    metrics(
        "k8s.pod.name=web-0 k8s.namespace.name=test deployment.environment.name=staging",
        gauge("k8s.pod.memory.working_set", "By", "", 5));
    // It ends at second 120.
    Metric.Builder shortLived = gauge("k8s.pod.memory.working_set", "By", "", 80).toBuilder();
    List<NumberDataPoint> first = shortLived.getGauge().getDataPointsList().subList(0, 9);
    metrics(
        "k8s.node.name=node-1 k8s.pod.name=job-1 k8s.namespace.name=shop",
        shortLived.setGauge(Gauge.newBuilder().addAllDataPoints(first)).build());
  }

  @Test
  void list_hasEachHostOnce_busiestFirst_withItsServices() {
    assertThat(list(request()).getHostsList())
        .extracting(Host::getName, Host::getServicesList, Host::getSourcesList)
        .containsExactly(
            tuple("edge-1", List.of("postgres"), List.of("node_exporter")),
            tuple("app-1", List.of("catalog"), List.of("hostmetrics")),
            tuple("db-1.example.com", List.of("canary", "orders"), List.of("hostmetrics")),
            tuple("node-1", List.of("cart"), List.of("kubeletstats")),
            tuple("10.0.0.7", List.of("legacy"), List.of("node_exporter")));
  }

  @Test
  void usage_countsEachDeviceOnce_underOldAndNewNames() {
    for (String host : List.of("db-1", "app-1")) {
      assertUsage(
          list(request().setContains(host)).getHosts(0),
          Map.of(
              "cpu_utilization", 0.25,
              "memory_bytes", 600.0,
              "memory_utilization", 0.6,
              "disk_utilization", 0.7,
              "disk_read", 120.0,
              "network_transmit", 7.0));
    }
    assertUsage(
        list(request().setService("postgres")).getHosts(0),
        Map.of("cpu_utilization", 0.9, "memory_bytes", 200.0, "memory_utilization", 0.2));
    assertUsage(
        get(named("node-1")).getHost(),
        Map.of("cpu_cores", 1.5, "memory_bytes", 300.0, "memory_utilization", 0.25));
  }

  @Test
  void get_atTheTimeOfASpan_showsAShortPeak() {
    GetHostResponse response = get(named("db-1").setTimeUnixNano(time(620)));

    assertThat(response.getHost().getName()).isEqualTo("db-1.example.com");
    assertThat(response.getHost().getUsageMap()).containsEntry("cpu_utilization", 1.0);
    HostSeries cpu = response.getSeries(0);
    assertThat(cpu.getMeasure()).isEqualTo("cpu_utilization");
    assertThat(
            IntStream.range(0, cpu.getValuesCount())
                .filter(step -> cpu.getValues(step) > 0.99)
                .mapToLong(step -> response.getStartUnixNano() + step * response.getStepNanos()))
        .startsWith(time(615))
        .endsWith(time(640));
  }

  @Test
  void pods_areListedOnTheirNode_andAStoppedPodOpensAtItsLastDataPoint() {
    assertThat(get(named("node-1")).getPodsList())
        .extracting(Host::getName, Host::getServicesList, Host::getUsageCount)
        .containsExactly(
            tuple("web-0", List.of(), 2),
            tuple("cart-1", List.of("cart"), 2),
            tuple("job-1", List.of(), 0));

    GetHostResponse stopped = get(named("job-1"));
    assertThat(stopped.getTimeUnixNano()).isEqualTo(time(120));
    assertThat(stopped.getHost().getServicesList()).containsExactly("batch");
    assertThat(stopped.getHost().getNode()).isEqualTo("node-1");
    assertUsage(stopped.getHost(), Map.of("memory_bytes", 80.0));
  }

  @Test
  void environment_excludesOtherServicesAndMetrics() {
    assertThat(list(request().setEnvironment("production").setContains("db-")).getHostsList())
        .flatExtracting(Host::getServicesList)
        .containsExactly("orders");
    assertThat(list(request().setEnvironment("staging").setService("postgres")).getTotalCount())
        .isZero();
    assertThat(list(request().setPods(true).setEnvironment("pro\"d(.*")).getHostsList())
        .extracting(Host::getNamespace)
        .containsOnly("shop");
  }

  @Test
  void orderAndLimit_applyToAllMatches() {
    ListHostsResponse first = list(request().setOrderBy("memory_bytes").setLimit(1));

    assertThat(first.getHostsList()).extracting(Host::getName).containsExactly("app-1");
    assertThat(first.getTotalCount()).isEqualTo(5);
  }

  @Test
  void badRequests_nameTheExpectedValue() {
    Failures.rejected(() -> list(request().setOrderBy("cpu")), "order_by", "cpu_cores");
    Failures.rejected(() -> get(named("web-0")), "namespace", "[shop, test]");
    Failures.failure(() -> get(named("db-1.other.com")), Status.Code.NOT_FOUND);
    assertUsage(get(named("web-0").setNamespace("test")).getHost(), Map.of("memory_bytes", 5.0));
  }

  private static void assertUsage(Host host, Map<String, Double> expected) {
    assertThat(host.getUsageMap()).containsOnlyKeys(expected.keySet());
    expected.forEach((measure, value) ->
        assertThat(host.getUsageOrThrow(measure)).as(measure).isCloseTo(value, within(1e-9)));
  }

  private static ListHostsRequest.Builder request() {
    return ListHostsRequest.newBuilder().setRange(RANGE);
  }

  private static GetHostRequest.Builder named(String name) {
    return GetHostRequest.newBuilder().setName(name).setRange(RANGE);
  }

  /** Also checks that the shards give the same response. */
  private static ListHostsResponse list(ListHostsRequest.Builder request) {
    ListHostsResponse response = stub(single).listHosts(request.build());
    assertThat(response.getStatistics().getWarningsList()).isEmpty();
    assertThat(stub(sharded).listHosts(request.build()).getHostsList())
        .isEqualTo(response.getHostsList());
    return response;
  }

  private static GetHostResponse get(GetHostRequest.Builder request) {
    GetHostResponse response =
        stub(single).getHost(request.build()).toBuilder().clearStatistics().build();
    assertThat(stub(sharded).getHost(request.build()).toBuilder().clearStatistics().build())
        .isEqualTo(response);
    return response;
  }

  private static HostServiceBlockingStub stub(ShardedFixture fixture) {
    return fixture.front().stub(HostServiceBlockingStub.class);
  }

  private static long time(int second) {
    return START_UNIX_NANOS + second * 1_000_000_000L;
  }

  private static List<KeyValue> attributes(String pairs) {
    return Splitter.on(' ')
        .omitEmptyStrings()
        .withKeyValueSeparator('=')
        .split(pairs)
        .entrySet()
        .stream()
        .map(pair -> Telemetry.text(pair.getKey(), pair.getValue()))
        .toList();
  }

  private static Resource resource(String attributes) {
    return Resource.newBuilder().addAllAttributes(attributes(attributes)).build();
  }

  private static List<NumberDataPoint> points(String attributes, IntToDoubleFunction value) {
    return IntStream.iterate(0, second -> second <= SECONDS, second -> second + 15)
        .mapToObj(second ->
            NumberDataPoint.newBuilder()
                .addAllAttributes(attributes(attributes))
                .setTimeUnixNano(time(second))
                .setAsDouble(value.applyAsDouble(second))
                .build())
        .toList();
  }

  private static Metric gauge(String name, String unit, String attributes, double value) {
    Gauge.Builder gauge = Gauge.newBuilder().addAllDataPoints(points(attributes, _ -> value));
    return Metric.newBuilder().setName(name).setUnit(unit).setGauge(gauge).build();
  }

  private static Metric counter(
      String name, String unit, String attributes, IntToDoubleFunction value) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE)
            .addAllDataPoints(points(attributes, value));
    return Metric.newBuilder().setName(name).setUnit(unit).setSum(sum).build();
  }

  private static void metrics(String resource, Metric... metrics) {
    send(
        Signal.METRICS,
        MetricsData.newBuilder()
            .addResourceMetrics(Telemetry.metrics(resource(resource), metrics))
            .build());
  }

  private static void span(String resource, int second) {
    TracesData.Builder spans = TracesData.newBuilder();
    spans
        .addResourceSpansBuilder()
        .setResource(resource(resource))
        .addScopeSpansBuilder()
        .addSpans(
            Span.newBuilder()
                .setTraceId(Telemetry.traceId(sent))
                .setSpanId(ByteString.copyFromUtf8("12345678"))
                .setName("work")
                .setStartTimeUnixNano(time(second))
                .setEndTimeUnixNano(time(second + 1)));
    send(Signal.TRACES, spans.build());
  }

  private static void log(String resource) {
    LogsData.Builder logs = LogsData.newBuilder();
    logs.addResourceLogsBuilder()
        .setResource(resource(resource))
        .addScopeLogsBuilder()
        .addLogRecords(LogRecord.newBuilder().setTimeUnixNano(time(1_000)));
    send(Signal.LOGS, logs.build());
  }

  private static void send(Signal signal, Message request) {
    single.send(0, signal, TENANT, request);
    sharded.send(sent++ % 3, signal, TENANT, request);
  }
}
