package io.heliograph.analysis;

import static io.heliograph.query.QueryFixture.TENANT;
import static io.heliograph.query.Telemetry.START_UNIX_NANOS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.heliograph.api.v1.GetHostRequest;
import io.heliograph.api.v1.GetHostResponse;
import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.HostServiceGrpc.HostServiceBlockingStub;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Twelve nodes with ten pods each. Pod i sends one span, in minute i. */
class ManyHostsTest {
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long START = START_UNIX_NANOS / (60 * MINUTE) * (60 * MINUTE) - 120 * MINUTE;
  private static final int NODES = 12;
  private static final int PODS = 120;

  @TempDir static Path directory;
  private static QueryFixture server;

  @BeforeAll
  static void send() {
    server = AnalysisFixture.server(directory);
    TracesData.Builder spans = TracesData.newBuilder();
    MetricsData.Builder metrics = MetricsData.newBuilder();
    for (int pod = 0; pod < PODS; pod++) {
      Resource.Builder resource =
          node("node-" + pod % NODES, "zone-" + pod % 3)
              .addAttributes(Telemetry.text("k8s.pod.name", "pod-" + pod));
      metrics.addResourceMetrics(memory(resource, "k8s.pod"));
      resource
          .addAttributes(Telemetry.text("service.name", "service-" + pod))
          .addAttributes(Telemetry.text("service.namespace", "team-" + pod % 4));
      spans
          .addResourceSpansBuilder()
          .setResource(resource)
          .addScopeSpansBuilder()
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(pod + 1))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setStartTimeUnixNano(START + pod * MINUTE)
          .setEndTimeUnixNano(START + pod * MINUTE + 1);
    }
    metrics.addResourceMetrics(memory(node("idle", "zone-9"), "k8s.node"));
    server.send(Signal.TRACES, TENANT, spans.build());
    server.send(Signal.METRICS, TENANT, metrics.build());
    server.tick();
    server.checkpoint();
    AnalysisFixture.rollUp(server);
  }

  @AfterAll
  static void close() {
    server.close();
  }

  private static Resource.Builder node(String name, String zone) {
    return Resource.newBuilder()
        .addAttributes(Telemetry.text("k8s.node.name", name))
        .addAttributes(Telemetry.text("cloud.availability_zone", zone));
  }

  private static ResourceMetrics memory(Resource.Builder resource, String prefix) {
    Metric.Builder metric =
        Metric.newBuilder().setName(prefix + ".memory.working_set").setUnit("By");
    metric
        .getGaugeBuilder()
        .addDataPointsBuilder()
        .setTimeUnixNano(START + 64 * MINUTE)
        .setAsDouble(5);
    return Telemetry.metrics(resource.build(), metric.build());
  }

  private static TimeRange until(int minute) {
    return TimeRange.newBuilder()
        .setStartUnixNano(START)
        .setEndUnixNano(START + minute * MINUTE)
        .build();
  }

  private static HostServiceBlockingStub hosts() {
    return server.stub(HostServiceBlockingStub.class);
  }

  private static ListHostsResponse list(HostServiceBlockingStub hosts, int minute) {
    return hosts.listHosts(ListHostsRequest.newBuilder().setRange(until(minute)).build());
  }

  @Test
  void servicesOfAnyMinutes_comeFromTheHourlySlices() {
    for (int minute : List.of(20, 59, 60, 74, 75, 119)) {
      ListHostsResponse response = list(hosts(), minute);

      assertThat(response.getHostsList())
          .flatMap(Host::getServicesList)
          .containsExactlyInAnyOrderElementsOf(
              IntStream.rangeClosed(minute - 15, minute)
                  .mapToObj(pod -> "service-" + pod)
                  .toList());
      assertThat(response.getStatistics().getPagesDecoded()).isZero();
    }
  }

  @Test
  void filter_keepsTheNodesThatRunANamespace() {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("x-heliograph-filter", Metadata.ASCII_STRING_MARSHALLER),
        "namespace=team-1");

    assertThat(
            list(hosts().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers)), 65)
                .getHostsList())
        .extracting(Host::getName)
        .containsExactly("node-1", "node-5", "node-9");
  }

  @Test
  void zone_comesFromMetricsOrServices() {
    assertThat(list(hosts(), 65).getHostsList())
        .extracting(host -> host.getName() + " " + host.getZone())
        .contains("idle zone-9", "node-4 zone-1");
  }

  @Test
  void node_hasAllItsPods_alsoThoseWithoutRecentSpans() {
    GetHostResponse response =
        hosts().getHost(GetHostRequest.newBuilder().setName("NODE-1").setRange(until(65)).build());

    assertThat(response.getHost().getServicesList()).containsExactly("service-61");
    assertThat(response.getPodsList())
        .hasSize(PODS / NODES)
        .allMatch(pod -> pod.getNode().equals("node-1") && pod.containsUsage("memory_bytes"));
  }

  @Test
  void memberOfANamespace_findsOnlyItsPods_alsoThoseThatHaveEnded() {
    List<String> patterns = List.of("team-1/*");
    ServiceScope scope = ServiceScope.of(List.of("one"), ServiceScope.patterns(patterns, patterns));
    var hosts =
        HostServiceGrpc.newBlockingStub(server.channel(ServiceScope.HEADER, scope.encode()));
    var request = GetHostRequest.newBuilder().setPod(true).setRange(until(65));

    assertThat(hosts.getHost(request.setName("pod-61").build()).getHost().getServicesList())
        .containsExactly("service-61");
    assertThatThrownBy(() -> hosts.getHost(request.setName("pod-62").build()))
        .hasMessageStartingWith("NOT_FOUND");
    assertThat(hosts.getHost(request.setName("pod-5").build()).getHost().getServicesList())
        .containsExactly("service-5");
  }
}
