package io.heliograph.analysis;

import static io.heliograph.query.QueryFixture.TENANT;
import static io.heliograph.query.Telemetry.START_UNIX_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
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
import io.heliograph.api.v1.UsageOrigin;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Twenty minutes of metrics with known values, on one server and on three shards. */
@Tag("slow")
class HostApiTest {

  private static final int SECONDS = 1_200;
  private static final TimeRange RANGE =
      TimeRange.newBuilder().setStartUnixNano(time(0)).setEndUnixNano(time(SECONDS)).build();

  /**
   * The hosts of the lab report an hour earlier than the others, so each group has its own list.
   */
  private static final int LAB_START = -3_600;

  private static final TimeRange LAB =
      TimeRange.newBuilder()
          .setStartUnixNano(time(LAB_START))
          .setEndUnixNano(time(LAB_START + SECONDS))
          .build();

  private static final Supplier<List<Host>> LAB_HOSTS =
      Suppliers.memoize(() -> list(request().setRange(LAB)).getHostsList());
  private static final Map<String, GetHostResponse> LAB_DETAILS = new HashMap<>();

  @TempDir static Path directory;

  private static ShardedFixture single;
  private static ShardedFixture sharded;
  private static int sent;

  @BeforeAll
  static void send() {
    single = AnalysisFixture.cluster(directory.resolve("single"), 1);
    sharded = AnalysisFixture.cluster(directory.resolve("sharded"), 3);
    severalReporters();
    devices();
    clusters();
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
    metrics(
        "k8s.node.name=node-1 k8s.pod.name=job-1 k8s.namespace.name=shop",
        part(gauge("k8s.pod.memory.working_set", "By", "", 80), 0, 9));
  }

  private static void severalReporters() {
    Metric used = gauge("system.memory.usage", "By", "state=used", 6);
    Metric free = gauge("system.memory.usage", "By", "state=free", 2);
    lab(
        "k8s.node.name=k8s",
        gauge("k8s.node.memory.working_set", "By", "", 5),
        counter(
            "k8s.node.network.io",
            "By",
            "direction=receive interface=bond0",
            second -> 500 * second));
    // A Collector without the host's network, and an application.
    lab("k8s.node.name=k8s", used, free, received("eth0", 3));
    lab("k8s.node.name=k8s k8s.pod.name=web-1 service.name=web", used, received("eth0", 900));
    lab("k8s.node.name=pods-only k8s.pod.name=web-2 service.name=web", used, received("eth0", 900));

    lab("host.name=vm", used, free, received("eth0", 10));
    for (String host : List.of("vm", "go")) {
      lab(
          "service.name=api host.name=" + host,
          gauge("system.memory.usage", "By", "system.memory.state=used", 1),
          gauge("system.memory.usage", "By", "system.memory.state=available", 9),
          counter(
              "system.network.io", "By", "network.io.direction=receive", second -> 99 * second));
    }
    lab(
        "host.name=nodejs service.name=bff",
        gauge("system.memory.usage", "", "system.memory.state=used", 1),
        gauge("system.memory.usage", "", "system.memory.state=free", 3),
        counter(
            "system.cpu.time",
            "s",
            "system.cpu.state=idle system.cpu.logical_number=0",
            second -> 0.5 * second),
        counter(
            "system.cpu.time",
            "s",
            "system.cpu.state=idle system.cpu.logical_number=1",
            second -> second),
        counter(
            "system.network.io",
            "",
            "network.io.direction=receive system.device=en0",
            second -> 4 * second));
  }

  private static void devices() {
    Metric used = gauge("system.memory.usage", "By", "state=used", 6);
    lab(
        "host.name=eks",
        used,
        received("ens5", 10),
        received("ens6", 5),
        received("eni1a2b", 6),
        received("ens5.100", 4),
        received("idle0", 0));
    lab("host.name=mixed", used, received("eno1", 10), received("feed-a", 70));
    lab("host.name=renamed", used, received("lan", 10), received("wan", 5), received("lo", 99));
    lab(
        "host.name=full",
        used,
        gauge("system.filesystem.usage", "By", "state=used mode=rw mountpoint=/", 76),
        gauge("system.filesystem.usage", "By", "state=free mode=rw mountpoint=/", 19),
        gauge("system.filesystem.usage", "By", "state=reserved mode=rw mountpoint=/", 5),
        gauge("system.filesystem.usage", "By", "state=used mode=ro type=udf mountpoint=/cd", 7),
        gauge("system.filesystem.usage", "By", "state=free mode=ro type=udf mountpoint=/cd", 0));
    lab(
        "service.name=node service.instance.id=exporter:9100",
        gauge("node_memory_MemTotal_bytes", "", "", 1_000),
        gauge("node_filesystem_size_bytes", "", "mountpoint=/", 100),
        gauge("node_filesystem_free_bytes", "", "mountpoint=/", 24),
        gauge("node_filesystem_avail_bytes", "", "mountpoint=/", 19),
        gauge("node_filesystem_readonly", "", "mountpoint=/", 0),
        gauge("node_filesystem_size_bytes", "", "mountpoint=/cd", 7),
        gauge("node_filesystem_free_bytes", "", "mountpoint=/cd", 0),
        gauge("node_filesystem_avail_bytes", "", "mountpoint=/cd", 0),
        gauge("node_filesystem_readonly", "", "mountpoint=/cd", 1));
  }

  private static void clusters() {
    for (String cluster : List.of("eu", "us")) {
      Metric memory = gauge("k8s.pod.memory.working_set", "By", "", cluster.equals("eu") ? 1 : 9);
      String node = "k8s.node.name=worker k8s.cluster.name=" + cluster;
      lab(node, gauge("k8s.node.memory.working_set", "By", "", 300));
      lab(node + " k8s.namespace.name=db k8s.pod.name=pg-0", memory);
      lab("k8s.namespace.name=db k8s.pod.name=twin-0 k8s.node.name=" + cluster, memory);
    }
    span(
        "service.name=pg k8s.cluster.name=us k8s.namespace.name=db k8s.pod.name=pg-0",
        LAB_START + 700);
    String moved = "k8s.namespace.name=db k8s.pod.name=moved-0 k8s.node.name=";
    lab(moved + "old", part(gauge("k8s.pod.memory.working_set", "By", "", 9), 0, 76));
    lab(moved + "new", part(gauge("k8s.pod.memory.working_set", "By", "", 1), 77, 81));
  }

  private static Metric part(Metric gauge, int fromPoint, int toPoint) {
    List<NumberDataPoint> points = gauge.getGauge().getDataPointsList().subList(fromPoint, toPoint);
    return gauge.toBuilder().setGauge(Gauge.newBuilder().addAllDataPoints(points)).build();
  }

  private static Metric received(String device, double rate) {
    return counter(
        "system.network.io", "By", "direction=receive device=" + device, second -> rate * second);
  }

  private static void lab(String resource, Metric... metrics) {
    metrics(resource, Stream.of(metrics).map(HostApiTest::inLab).toArray(Metric[]::new));
  }

  private static Metric inLab(Metric metric) {
    Metric.Builder moved = metric.toBuilder();
    (moved.hasSum()
            ? moved.getSumBuilder().getDataPointsBuilderList()
            : moved.getGaugeBuilder().getDataPointsBuilderList())
        .forEach(
            point -> point.setTimeUnixNano(point.getTimeUnixNano() + time(LAB_START) - time(0)));
    return moved.build();
  }

  private static GetHostRequest.Builder inLab(String name) {
    return named(name).setRange(LAB);
  }

  @ParameterizedTest
  @CsvSource({
    "k8s, memory_bytes, 6, hostmetrics, '', ''",
    "k8s, network_receive, 500, kubeletstats, bond0, Only virtual",
    "pods-only, memory_bytes, 6, processes in pods, '', ''",
    "vm, memory_utilization, 0.75, hostmetrics, '', ''",
    "vm, network_receive, 10, hostmetrics, eth0, ''",
    "go, memory_utilization, 0.1, service api, '', ''",
    "go, network_receive, 99, service api, '', only a total",
    "nodejs, cpu_utilization, 0.25, service bff, '', ''",
    "nodejs, memory_utilization, 0.25, service bff, '', ''",
    "nodejs, network_receive, 4, service bff, en0, ''",
    "eks, network_receive, 15, hostmetrics, ens5 ens6, ''",
    "mixed, network_receive, 10, hostmetrics, eno1, hardware: feed-a.",
    "renamed, network_receive, 15, hostmetrics, lan wan, No device has a hardware name",
    "full, disk_utilization, 0.8, hostmetrics, /, ''",
    "exporter, disk_utilization, 0.8, node_exporter, /, ''",
  })
  void aValue_comesFromOneReporter_andNamesItsDevicesAndItsUncertainty(
      String name,
      String measure,
      double value,
      String reporter,
      String devices,
      String uncertainty) {
    GetHostResponse response = LAB_DETAILS.computeIfAbsent(name, _ -> get(inLab(name)));
    UsageOrigin origin = response.getHost().getOriginsOrThrow(measure);
    Host row =
        LAB_HOSTS.get().stream()
            .filter(host -> host.getName().equals(name))
            .findFirst()
            .orElseThrow();

    assertThat(row.getUsageOrThrow(measure)).isCloseTo(value, within(1e-9));
    assertThat(response.getHost().getUsageMap()).isEqualTo(row.getUsageMap());
    assertThat(response.getSeriesList())
        .filteredOn(series -> series.getMeasure().equals(measure))
        .singleElement()
        .satisfies(
            series -> assertThat(series.getValuesList().getLast()).isCloseTo(value, within(1e-9)));
    assertThat(origin.getReporter()).isEqualTo(reporter);
    assertThat(String.join(" ", origin.getDevicesList())).isEqualTo(devices);
    assertThat(origin.getUncertainty()).contains(uncertainty);
    assertThat(row.containsOrigins(measure)).isEqualTo(!uncertainty.isEmpty());
  }

  @Test
  void aProcessInAPod_reportsNeitherTheTrafficOfItsNode_norAShareWithoutATotal() {
    assertUsage(get(inLab("pods-only")).getHost(), Map.of("memory_bytes", 6.0));
  }

  @Test
  void podsOfOneName_areSeparateInTwoClusters_butNotAfterAMove() {
    assertThat(list(request().setRange(LAB).setPods(true).setContains("db")).getHostsList())
        .extracting(
            Host::getName,
            Host::getCluster,
            Host::getNode,
            pod -> pod.getUsageOrThrow("memory_bytes"),
            Host::getServicesList)
        .containsExactly(
            tuple("moved-0", "", "new", 1.0, List.of()),
            tuple("pg-0", "eu", "worker", 1.0, List.of()),
            tuple("pg-0", "us", "worker", 9.0, List.of("pg")),
            tuple("twin-0", "", "eu", 1.0, List.of()),
            tuple("twin-0", "", "us", 9.0, List.of()));
    assertThat(get(inLab("moved-0")).getSeries(0).getValuesList()).startsWith(9.0).endsWith(1.0);
    assertThat(get(inLab("twin-0").setNode("us")).getSeries(0).getValuesList()).containsOnly(9.0);
    assertThat(get(inLab("twin-0").setNode("eu")).getSeries(0).getValuesList()).containsOnly(1.0);
    assertThat(get(inLab("worker").setCluster("us")).getPodsList())
        .extracting(Host::getCluster)
        .containsExactly("us");
  }

  @Test
  void get_withoutACluster_returnsOneAndNamesTheOthers() {
    GetHostResponse response = get(inLab("pg-0").setNamespace("db").setPod(true));

    assertThat(response.getHost().getCluster()).isEqualTo("eu");
    assertThat(response.getSeries(0).getValuesList()).containsOnly(1.0);
    assertThat(response.getSameNameList()).extracting(Host::getCluster).containsExactly("us");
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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void trends_endWithTheUsage_ofCpuAndMemory(boolean pods) {
    List<Host> hosts = list(request().setPods(pods).setWithTrends(true)).getHostsList();

    assertThat(hosts).anyMatch(host -> host.getTrendsCount() > 0);
    for (Host host : hosts) {
      Map<String, Double> last =
          host.getTrendsList().stream()
              .collect(
                  Collectors.toMap(HostSeries::getMeasure, one -> one.getValuesList().getLast()));
      assertThat(last)
          .as(host.getName())
          .isEqualTo(Maps.filterKeys(host.getUsageMap(), key -> key.matches("(cpu|memory)_.*")));
    }
    assertThat(list(request().setPods(pods)).getHostsList())
        .allMatch(host -> host.getTrendsCount() == 0);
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
