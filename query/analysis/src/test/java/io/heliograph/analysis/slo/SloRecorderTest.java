package io.heliograph.analysis.slo;

import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.api.v1.MetricServiceGrpc.MetricServiceBlockingStub;
import io.heliograph.api.v1.PreviewSloRequest;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.SloServiceGrpc.SloServiceBlockingStub;
import io.heliograph.api.v1.SloStatus;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.span.LatencyThresholds;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two shards have all data. A third server gets the same metrics but no spans, as if they had
 * expired. The threshold of 300 ms lies in the bucket from 256 to 512 ms.
 */
class SloRecorderTest {

  private static final long MILLI = 1_000_000;
  private static final String LATENCY =
      "{title: 'a', service: '%s', targetPercent: 99, requests: {latencyThresholdNanos: %d} %s}";
  private static final String SLO = LATENCY.formatted("shop/api", 300 * MILLI, "");

  private final List<MetricsData> written = new ArrayList<>();
  private ShardedFixture shards;
  private QueryFixture expired;
  private int traces;

  @BeforeEach
  void open(@TempDir Path directory) {
    shards = AnalysisFixture.cluster(directory.resolve("shards"), 2);
    expired = AnalysisFixture.server(directory.resolve("expired"));
    pass(Duration.ofSeconds(3));
  }

  @AfterEach
  void close() {
    shards.close();
    expired.close();
  }

  private void forAll(Consumer<QueryFixture> action) {
    shards.forEachServer(action);
    action.accept(expired);
  }

  private void pass(Duration time) {
    shards.advance(time);
    expired.clock.advance(time);
    forAll(server -> {
      server.server.clock = InstantSource.fixed(Instant.EPOCH.plusNanos(now()));
      server.sendCounted(TracesData.getDefaultInstance());
      server.tick();
    });
  }

  private long now() {
    return expired.clock.unixNanos();
  }

  private Span.Builder request(long millis) {
    return Span.newBuilder()
        .setTraceId(Telemetry.traceId(++traces))
        .setSpanId(ByteString.fromHex(Telemetry.spanIdText(traces, 1)))
        .setName("GET /")
        .setKind(Span.SpanKind.SPAN_KIND_SERVER)
        .setStartTimeUnixNano(now() - millis * MILLI)
        .setEndTimeUnixNano(now());
  }

  private void send(int shard, String namespace, Span.Builder... spans) {
    TracesData.Builder data = TracesData.newBuilder();
    data.addResourceSpansBuilder()
        .setResource(
            Resource.newBuilder()
                .addAttributes(Telemetry.text("service.name", "api"))
                .addAttributes(Telemetry.text("service.namespace", namespace)))
        .addScopeSpansBuilder()
        .addAllSpans(Stream.of(spans).map(Span.Builder::build).toList());
    shards.replica(shard, 0).sendCounted(data.build());
    expired.sendExpired(data.build());
  }

  /** Sends 17 requests of shop/api, of which 6 are slower than 300 ms, and one of a namesake. */
  private void sendRequests() {
    Span.Builder outer = request(301);
    Span.Builder nested =
        request(290).setTraceId(outer.getTraceId()).setParentSpanId(outer.getSpanId());
    Span.Builder batch = request(2_700).setKind(Span.SpanKind.SPAN_KIND_CONSUMER);
    batch
        .addAttributesBuilder()
        .setKey("messaging.batch.message_count")
        .getValueBuilder()
        .setIntValue(9);
    send(0, "shop", outer, nested, batch, request(290).setKind(Span.SpanKind.SPAN_KIND_CLIENT));
    send(
        1, "shop", request(100), request(290), request(400).setTraceState("ot=th:c"), request(600));
    send(0, "billing", request(400));
  }

  private void save(String kind, String name, String json) {
    for (QueryFixture server : List.of(shards.front(), expired)) {
      var result =
          server.change(
              TENANT,
              new DocumentChange(
                  kind.equals("team") ? DocumentKey.ofTeam(name) : new DocumentKey(kind, name, ""),
                  0,
                  "",
                  json.replaceAll("(\\w+): ", "\"$1\": ").replace('\'', '"')),
              new UUID(1, ++traces));
      assertThat(result).isInstanceOf(ChangeResult.Done.class);
    }
  }

  /** Returns the number of requests that a new leader writes. */
  private int record() {
    QueryFixture front = shards.front();
    written.clear();
    SloRecorder recorder =
        new SloRecorder(
            front.shards(),
            front.documents(),
            front::change,
            front.server.clock,
            (_, bytes) -> written.add(parse(bytes)));
    try (SearchBudget budget = SearchBudget.unlimited(front.memoryOf(TENANT), System::nanoTime)) {
      recorder.record(new Call(TenantScope.all(TENANT), budget));
    }
    for (QueryFixture server : List.of(front, expired)) {
      written.forEach(metrics -> server.send(Signal.METRICS, TENANT, metrics));
      server.tick();
    }
    return written.size();
  }

  private static MetricsData parse(byte[] bytes) {
    try {
      return MetricsData.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private static SloStatus status(QueryFixture server, String json) {
    return server
        .stub(SloServiceBlockingStub.class)
        .previewSlo(PreviewSloRequest.newBuilder().setSlo(AlertDocuments.slo(json)).build())
        .getReport()
        .getStatus();
  }

  private static void assertCounts(QueryFixture server, String json, double bad, double total) {
    assertThat(status(server, json))
        .extracting(SloStatus::getBadCount, SloStatus::getTotalCount, SloStatus::getUncertain)
        .containsExactly(bad, total, false);
  }

  /** The value of the expression that the rules compare. */
  private double burnRate(QueryFixture server) {
    String query = Objective.of(AlertDocuments.slo(SLO)).burnRateQuery(Duration.ofHours(1));
    return server
        .stub(MetricServiceBlockingStub.class)
        .query(
            QueryRequest.newBuilder()
                .setQuery(query)
                .setStartUnixNano(now())
                .setEndUnixNano(now())
                .setStepNanos(MILLI)
                .build())
        .getSeries(0)
        .getValues(0);
  }

  @Test
  void latency_countsAtItsThreshold_inSpans_thenInMetrics() {
    sendRequests();
    pass(Duration.ofMinutes(6));
    assertCounts(shards.front(), SLO, 6, 17);
    assertCounts(shards.front(), LATENCY.formatted("api", 300 * MILLI, ""), 7, 18);
    assertCounts(shards.front(), LATENCY.formatted("shop/api", 300 * MILLI - 1, ""), 15, 17);
    assertCounts(shards.front(), LATENCY.formatted("shop/api", 1, ""), 17, 17);
    assertCounts(shards.front(), LATENCY.formatted("shop/api", 20_000 * MILLI, ""), 0, 17);
    assertThat(burnRate(shards.front())).as("only known outcomes alert").isEqualTo(1.0 / 17 / 0.01);

    // One shard learns the threshold before the other.
    var thresholds = new LatencyThresholds(TENANT, Map.of("api", List.of(300 * MILLI)));
    shards.replica(1, 0).enqueue(thresholds.frame(now()));
    pass(Duration.ZERO);
    sendRequests();
    pass(Duration.ofMinutes(1));
    String sliced =
        LATENCY.formatted("shop/api", 300 * MILLI, ", slices: {duration: '1m', targetPercent: 70}");
    assertCounts(shards.front(), SLO, 12, 34);
    assertCounts(shards.front(), sliced, 2, 2);

    save("slo", "fast", SLO);
    save("team", "shop", "{services: ['shop/api'], namespaced: ['shop/api']}");
    assertThat(record()).isPositive();
    assertThat(record()).as("nothing is left").isZero();
    assertCounts(shards.front(), SLO, 12, 34);
    assertCounts(shards.front(), sliced, 2, 2);
    assertCounts(
        shards.front(), LATENCY.formatted("shop/api", 300 * MILLI, ", team: 'shop'"), 12, 34);
    assertThat(burnRate(shards.front())).isEqualTo(12.0 / 34 / 0.01);

    // This server has not counted the 5 requests that the second shard did.
    assertThat(status(expired, SLO))
        .returns(true, SloStatus::getUncertain)
        .matches(status -> status.getNotices(0).startsWith("The outcome of 5 earlier events"))
        .matches(status -> Math.abs(status.getBadCount() - (2 + 6 + 5 * 6.0 / 25)) < 1e-9);
  }

  @Test
  void requestBehindAProxy_countsOnce_ifItsSpansAreInDifferentPages() {
    Span.Builder outer = request(301).setTraceState("ot=th:8");
    send(0, "shop", request(290).setTraceId(outer.getTraceId()).setParentSpanId(outer.getSpanId()));
    shards.replica(0, 0).checkpoint();
    send(0, "shop", outer, request(280));
    pass(Duration.ofMinutes(6));
    assertCounts(shards.front(), SLO, 2, 3);

    save("slo", "fast", SLO);
    assertThat(record()).isPositive();
    assertCounts(expired, SLO, 2, 3);
  }

  @Test
  void backfill_followsARequestThatTurnsOutToBeNested() {
    Span.Builder outer = request(600);
    Span.Builder inner = request(400).setTraceId(outer.getTraceId());
    send(0, "shop", inner.setParentSpanId(outer.getSpanId()), request(280));
    pass(Duration.ofMinutes(1));
    save("slo", "fast", SLO);
    assertThat(record()).isPositive();
    assertCounts(shards.front(), SLO, 1, 2);

    send(0, "shop", outer);
    pass(Duration.ofMinutes(1));

    assertThat(record()).isPositive();
    assertThat(record()).isZero();
    assertCounts(shards.front(), SLO, 1, 2);
    assertCounts(expired, SLO, 1, 2);
  }

  @Test
  void intervals_outlastTheirSpans_andLateSpansCorrectThem() {
    String slo =
        """
        {title: 'a', targetPercent: 99, team: 'shop', interval: {from: 'end({ kind = client })',
         to: 'start({ kind = server })', thresholdNanos: 60000000000, incompleteIsBad: true}}
        """;
    save("team", "shop", "{services: ['shop/api'], namespaced: ['shop/api']}");
    save("slo", "fast", slo);
    send(0, "shop", request(1));
    pass(Duration.ofSeconds(110));
    Span.Builder tick = request(1).setKind(Span.SpanKind.SPAN_KIND_CLIENT);
    send(0, "shop", tick, request(1).setKind(Span.SpanKind.SPAN_KIND_CLIENT));
    pass(Duration.ofSeconds(20));
    Span.Builder order = request(1).setTraceId(tick.getTraceId());
    pass(Duration.ofMinutes(8));
    assertCounts(shards.front(), slo, 2, 2);
    assertThat(record()).isPositive();
    assertCounts(expired, slo, 2, 2);

    // The interval of this late span counts in the next minute.
    send(0, "shop", order);
    pass(Duration.ZERO);
    assertCounts(shards.front(), slo, 1, 2);
    assertThat(record()).isOne();
    assertThat(record()).isZero();
    assertCounts(expired, slo, 1, 2);
    assertCounts(expired, slo.replace("team: 'shop',", ""), 0, 0);
  }
}
