package io.heliograph.receiver.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the filter on bytes with one on messages, also for missing, repeated and numeric names.
 */
class SenderScopesRandomizedTest {
  private static final ServiceScope SCOPE = ServiceScope.of(List.of("shop"), List.of("shop*"));
  private static final List<String> KEYS =
      List.of("service.name", "service.name", "host.name", ServiceScope.TEAM_ATTRIBUTE);

  @Test
  void span_metrics_are_rejected_although_their_resource_is_in_the_scope() {
    assertThat(rejectedPoints("heliograph.spanmetrics", "orders", false)).isOne();
    assertThat(rejectedPoints("app", "traces_spanmetrics_calls", true)).isOne();
    assertThat(rejectedPoints("app", "traces_service_graph_request_total", true)).isOne();
    assertThat(rejectedPoints("tempo", "traces_spanmetrics_calls_total", false)).isZero();
    assertThat(rejectedPoints("app", "traces_exported", true)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"shop, 0", "billing, 1", "'', 1", "shop billing, 1", "billing shop, 1"})
  void namespaced_pattern_admits_only_its_namespace(String namespaces, int rejected) {
    ResourceLogs.Builder logs = ResourceLogs.newBuilder();
    logs.addScopeLogsBuilder().addLogRecordsBuilder();
    var resource = logs.getResourceBuilder();
    resource.addAttributesBuilder().setKey("service.name").getValueBuilder().setStringValue("api");
    for (String namespace : namespaces.split(" ", -1)) {
      resource
          .addAttributesBuilder()
          .setKey("service.namespace")
          .getValueBuilder()
          .setStringValue(namespace);
    }
    byte[] bytes = request(Stream.of(logs.build()));
    ServiceScope scope =
        ServiceScope.of(List.of(), ServiceScope.patterns(List.of("shop/*"), List.of("shop/*")));
    try (RequestBuffer buffer = new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), 1 << 20)) {
      var _ = buffer.append(bytes, 0, bytes.length);

      assertThat(
              SenderScopes.enforce(
                      new IngestRequest(Signal.LOGS, "default", scope, buffer, "", "grpc"))
                  .items())
          .isEqualTo(rejected);
    }
  }

  private static long rejectedPoints(String scope, String name, boolean isDelta) {
    MetricsData.Builder request = MetricsData.newBuilder();
    var resource = request.addResourceMetricsBuilder();
    resource
        .getResourceBuilder()
        .addAttributesBuilder()
        .setKey("service.name")
        .getValueBuilder()
        .setStringValue("shop");
    var metrics = resource.addScopeMetricsBuilder();
    metrics.getScopeBuilder().setName(scope);
    metrics
        .addMetricsBuilder()
        .setName(name)
        .getSumBuilder()
        .setAggregationTemporalityValue(isDelta ? 1 : 2)
        .addDataPointsBuilder()
        .setTimeUnixNano(1)
        .setAsInt(1);
    byte[] bytes = request.build().toByteArray();
    try (RequestBuffer buffer = new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), 1 << 20)) {
      var _ = buffer.append(bytes, 0, bytes.length);
      return SenderScopes.enforce(
              new IngestRequest(Signal.METRICS, "default", SCOPE, buffer, "", "grpc"))
          .items();
    }
  }

  @Test
  void only_resources_in_the_scope_remain() {
    RandomGenerator random = Seeds.random("sender scopes");
    for (int round = 0; round < 300; round++) {
      List<ResourceLogs> sent =
          Stream.generate(() -> resource(random)).limit(random.nextInt(6)).toList();
      byte[] bytes = request(sent.stream());
      try (RequestBuffer buffer = new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), 1 << 20)) {
        var _ = buffer.append(bytes, 0, bytes.length);

        DroppedItems dropped =
            SenderScopes.enforce(
                new IngestRequest(Signal.LOGS, "default", SCOPE, buffer, "", "grpc"));

        assertThat(Arrays.copyOf(buffer.bytes(), buffer.length()))
            .isEqualTo(request(sent.stream().filter(SenderScopesRandomizedTest::isAllowed)));
        assertThat(dropped.items())
            .isEqualTo(
                sent.stream()
                    .filter(one -> !isAllowed(one))
                    .mapToLong(one -> one.getScopeLogs(0).getLogRecordsCount())
                    .sum());
        assertThat(dropped.withoutQuotes()).doesNotContain("zebra");
      }
    }
  }

  private static byte[] request(Stream<ResourceLogs> resources) {
    return ExportLogsServiceRequest.newBuilder()
        .addAllResourceLogs(resources.toList())
        .build()
        .toByteArray();
  }

  private static boolean isAllowed(ResourceLogs logs) {
    List<KeyValue> attributes = logs.getResource().getAttributesList();
    return attributes.stream().anyMatch(one -> one.getKey().equals("service.name"))
        && attributes.stream()
            .allMatch(one ->
                one.getKey().equals("host.name") || one.getValue().getStringValue().equals("shop"));
  }

  private static ResourceLogs resource(RandomGenerator random) {
    ResourceLogs.Builder logs = ResourceLogs.newBuilder();
    for (int i = random.nextInt(4); i > 0; i--) {
      var value =
          logs.getResourceBuilder()
              .addAttributesBuilder()
              .setKey(KEYS.get(random.nextInt(KEYS.size())))
              .getValueBuilder();
      switch (random.nextInt(6)) {
        case 0 -> value.setIntValue(1);
        case 1 -> value.setStringValue("zebra");
        default -> value.setStringValue("shop");
      }
    }
    var records = logs.addScopeLogsBuilder();
    for (int i = random.nextInt(4); i > 0; i--) {
      records
          .addLogRecordsBuilder()
          .getBodyBuilder()
          .setStringValue("x".repeat(random.nextInt(200)));
    }
    return logs.build();
  }
}
