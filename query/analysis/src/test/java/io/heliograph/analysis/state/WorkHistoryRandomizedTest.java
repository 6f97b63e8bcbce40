package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;
import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceFutureStub;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.CorrectStateRequest;
import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.ListStatesResponse;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.QueryService;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.Ticks;
import io.heliograph.query.call.Call;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.TraceStoreConfig;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** States from the history equal those from the rollups, whatever happens between two queries. */
@Tag("slow")
class WorkHistoryRandomizedTest {

  private static final long SECOND = MINUTE / 60;
  private static final List<String> SERVICES = List.of("api", "cart", "job", "wide");
  private static final List<String> SCOPES =
      Stream.of("shop/*", "bank/*", "ca*")
          .map(List::of)
          .map(one -> ServiceScope.of(List.of("team"), ServiceScope.patterns(one, one)).encode())
          .toList();

  private final SplittableRandom random = Seeds.random("WorkHistoryRandomizedTest");
  private final Set<State> seen = EnumSet.noneOf(State.class);
  private WorkHistories histories = new WorkHistories();
  private ShardedFixture cluster;
  private QueryService service;
  private int traces;

  @BeforeEach
  void open(@TempDir Path directory) {
    QueryFixture.Setup usual = AnalysisFixture.SETUP;
    var pages = usual.traces().pages().keeping(new Retention(Duration.ofHours(40), 1L << 30), 10);
    cluster =
        new ShardedFixture(
            directory,
            2,
            new QueryFixture.Setup(
                new TraceStoreConfig(usual.traces().quietTime(), 500, pages),
                usual.logs(),
                usual.timeout(),
                usual.metrics(),
                _ -> List.of(StateApi.feature(() -> histories))));
    service = start();
    advance(30 * Timeline.HOUR + 7 * MINUTE + 3 * SECOND);
    SERVICES.forEach(name -> send("shop", name, 0, 30 * Timeline.HOUR, 0));
    SERVICES.forEach(name -> send("shop", name, 0, 30 * MINUTE, 0));
    cluster.tick();
  }

  private QueryService start() {
    return cluster
        .front()
        .open(new SearchBudget.Limits(Duration.ofMinutes(10), Long.MAX_VALUE, 1 << 26));
  }

  @AfterEach
  void close() {
    service.close();
    cluster.close();
  }

  @Test
  void states_equal_those_from_scratch() {
    for (int round = 0; round < Rounds.of(44, 1_000); round++) {
      long nanos = random.nextLong(1, round % 3 == 0 ? 6 * MINUTE : 30 * SECOND);
      advance(nanos);
      for (String name : SERVICES) {
        if (random.nextInt(name.equals("job") ? 5 : 1) == 0 && round % 22 < 17) {
          send("shop", name, 0, nanos, random.nextInt(4) == 0 ? 0.7 : 0);
        }
      }
      disturb(round % 11);
      cluster.tick();
      // Narrow queries come first, so that they meet a history that is out of date.
      compare(request(), pick(SCOPES));
      compare(request().addServices(pick(SERVICES)).addServices("bank/api"), "");
      compare(request().setEndUnixNano(now() - random.nextLong(2 * MINUTE)), "");
      compare(request(), "");
    }
    assertThat(seen).contains(State.STATE_FAILING, State.STATE_NORMAL);
  }

  @Test
  void current_states_equal_those_from_scratch_at_their_time() {
    for (int round = 0; round < Rounds.of(10, 200); round++) {
      if (round % 11 == 0) {
        addManyServices();
      }
      advance(random.nextLong(11 * SECOND, 3 * MINUTE));
      send("shop", pick(SERVICES), 0, MINUTE, 0.7);
      disturb(round % 11);
      refresh();
      ListStatesRequest.Builder request = request();
      List<SubjectState> expected = list(request, "", "no-cache").getStatesList();
      advance(15 * SECOND);

      assertThat(list(request, "", "max-age=40").getStatesList()).isEqualTo(expected);
    }
  }

  @Test
  void current_states_get_new_alerts_without_reading_spans() {
    addManyServices();
    refresh();
    advance(15 * SECOND);
    FiredRule.Builder rule = FiredRule.newBuilder().putLabels("service", "cart");
    cluster
        .front()
        .server
        .detection
        .put(Incident.newBuilder().setId("new").setStartUnixNano(now()).setRule(rule).build());

    var response = list(ListStatesRequest.newBuilder().addServices("cart"), "", "max-age=40");

    assertThat(response.getStates(0).getIncidentIdsList()).containsExactly("new");
    assertThat(response.getStatistics().getBytesDecoded()).isZero();
    assertThat(response.getStates(0).getWindow().getEndUnixNano()).isLessThan(now() - 15 * SECOND);
  }

  @Test
  void current_states_are_not_used_if_they_could_mislead() {
    assertThat(usesCurrent("", "max-age=40", () -> {})).as("a small system").isFalse();
    addManyServices();
    assertThat(usesCurrent("", "max-age=40", () -> {})).isTrue();
    assertThat(usesCurrent("", "", () -> {})).isFalse();
    assertThat(usesCurrent("", "max-age=20", () -> {})).isFalse();
    assertThat(usesCurrent(SCOPES.getFirst(), "max-age=40", () -> {})).isFalse();
    assertThat(usesCurrent("", "max-age=600", () -> advance(20 * SECOND))).isFalse();
    assertThat(usesCurrent("", "max-age=40", () -> delete("service.name", "wide", Timeline.HOUR)))
        .isFalse();
    assertThat(usesCurrent("", "max-age=40", () -> correct(1))).isFalse();
    assertThat(usesCurrent("", "max-age=40", () -> cluster.stop(1))).isFalse();
  }

  private boolean usesCurrent(String scope, String cacheControl, Runnable change) {
    refresh();
    long judged = now();
    advance(11 * SECOND);
    change.run();
    return list(ListStatesRequest.newBuilder().addServices("cart"), scope, cacheControl)
            .getStates(0)
            .getWindow()
            .getEndUnixNano()
        <= judged;
  }

  private void addManyServices() {
    for (int i = 0; i < 50; i++) {
      send("shop", "other-" + i, 0, 20 * MINUTE, 0);
    }
  }

  /** Does the background work of a server. */
  private void refresh() {
    cluster.tick();
    QueryFixture front = cluster.front();
    var limits = new SearchBudget.Limits(Duration.ofMinutes(10), Long.MAX_VALUE, 1 << 26);
    try (SearchBudget budget = new SearchBudget(limits, new MemoryBudget(1 << 26), () -> 0)) {
      new WorkStates(
              front.shards(), front.documents(), front::change, front.server.detection, histories)
          .refresh(new Call(TenantScope.all(TENANT), budget), now());
    }
  }

  private void disturb(int kind) {
    switch (kind) {
      case 1, 6 ->
          send(
              "shop",
              pick(SERVICES),
              Math.round(Math.pow(2_000, random.nextDouble())) * MINUTE,
              MINUTE,
              0.5);
      case 2 -> send("bank", "api", 0, 5 * MINUTE, 0.8);
      case 3 -> {
        cluster.checkpoint();
        cluster.forEachServer(AnalysisFixture::rollUp);
      }
      case 4 -> delete("service.name", pick(SERVICES), random.nextLong(1, 600) * MINUTE);
      case 5 -> {
        // A restart, perhaps with too little memory for the history.
        histories = new WorkHistories(random.nextBoolean() ? 60_000 : 1 << 26);
        service.close();
        service = start();
      }
      case 7 -> delete("service.namespace", "bank", Timeline.DAY);
      case 8 -> {
        cluster.stop(1);
        assertThat(list(request(), "", "").getStatistics().getComplete()).isFalse();
        cluster.start(1);
      }
      case 9 -> correct(random.nextInt(3));
      case 10 -> {
        // The deleted namesake is forgotten, and old partitions expire.
        advance(Timeline.HOUR);
        compare(request(), "");
        advance(random.nextLong(10, 20) * Timeline.HOUR);
        compare(request(), "");
        cluster.checkpoint();
      }
      default -> {}
    }
  }

  @Test
  void only_new_and_changed_slices_are_read() {
    assertThat(readSlices()).hasSizeGreaterThan(150);
    assertThat(readSlices()).isEmpty();

    advance(10 * SECOND);
    send("shop", "api", 0, SECOND, 0);
    send("shop", "api", 2 * Timeline.HOUR, 1, 0);
    cluster.tick();
    assertThat(readSlices()).as("the late spans, the last 10 s, and the seconds since").hasSize(3);
  }

  @Test
  void large_tenant_does_not_evict_a_small_one() {
    var _ = readSlices();
    WorkHistory large = histories.of(TENANT);
    WorkHistory small = large.limitedTo(large.sizeBytes() / 5);
    WorkHistories full = new WorkHistories(large.sizeBytes());
    full.put("small", small);
    full.put("large", large);

    assertThat(full.of("small").slices()).isNotEmpty().isEqualTo(small.slices());
    assertThat(full.of("large").sizeBytes())
        .isBetween(large.sizeBytes() / 2, large.sizeBytes() - small.sizeBytes());
  }

  private Set<WorkSlice> readSlices() {
    Set<WorkSlice> before = Set.copyOf(histories.of(TENANT).slices().values());
    var _ = list(ListStatesRequest.newBuilder(), "", "");
    return Sets.difference(Set.copyOf(histories.of(TENANT).slices().values()), before);
  }

  private ListStatesRequest.Builder request() {
    return ListStatesRequest.newBuilder().setEnvironment(random.nextInt(4) == 0 ? "staging" : "");
  }

  private void compare(ListStatesRequest.Builder request, String scope) {
    ListStatesResponse cached = list(request, scope, "");
    ListStatesResponse expected = list(request, scope, "no-cache");
    assertThat(cached.getStatesList())
        .as("%s in %s", request, scope)
        .isEqualTo(expected.getStatesList());
    assertThat(cached.getStatistics().getWarningsList())
        .isEqualTo(expected.getStatistics().getWarningsList());
    cached.getStatesList().forEach(one -> seen.add(one.getState()));
  }

  private ListStatesResponse list(
      ListStatesRequest.Builder request, String scope, String cacheControl) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of(ServiceScope.HEADER, Metadata.ASCII_STRING_MARSHALLER), scope);
    headers.put(Metadata.Key.of("cache-control", Metadata.ASCII_STRING_MARSHALLER), cacheControl);
    return StateServiceGrpc.newBlockingStub(service.channel())
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
        .listStates(request.build());
  }

  /** Sends spans that start in a period, which ended {@code age} ago. */
  private void send(String namespace, String name, long age, long period, double errorRatio) {
    TracesData.Builder data = TracesData.newBuilder();
    var spans =
        data.addResourceSpansBuilder()
            .setResource(
                Telemetry.resource(name).toBuilder()
                    .addAttributes(Telemetry.text("service.namespace", namespace))
                    .addAttributes(
                        Telemetry.text(
                            "deployment.environment.name",
                            random.nextInt(4) == 0 ? "staging" : "production")))
            .addScopeSpansBuilder();
    boolean isJob = name.equals("job");
    for (int i = 0; i < (isJob ? 3 : 80); i++) {
      long start = now() - age - 1 - random.nextLong(period);
      // Only api has long spans, whose rounding depends on the operations that a read merges.
      long longest = name.equals("api") && i % 8 == 0 ? 2 * MINUTE : SECOND / 10;
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(++traces))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setName(i == 5 ? "GET /healthz" : "work-" + random.nextInt(name.equals("wide") ? 50 : 2))
          .setKind(
              isJob
                  ? Span.SpanKind.SPAN_KIND_INTERNAL
                  : i % 9 == 4 ? Span.SpanKind.SPAN_KIND_CLIENT : Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + random.nextLong(longest))
          .getStatusBuilder()
          .setCodeValue(random.nextDouble() < errorRatio ? 2 : 0);
    }
    cluster.send(random.nextInt(2), Signal.TRACES, TENANT, data.build());
  }

  private void delete(String attribute, String value, long period) {
    DeleteSpansRequest.Builder request = DeleteSpansRequest.newBuilder();
    request.getRangeBuilder().setStartUnixNano(now() - period).setEndUnixNano(now());
    request
        .getFilterBuilder()
        .getConditionBuilder()
        .setAttribute(attribute)
        .setComparison(Comparison.COMPARISON_EQUAL)
        .getValueBuilder()
        .setStringValue(value);
    var _ =
        Ticks.until(
            cluster.front().stub(AdminServiceFutureStub.class).deleteSpans(request.build()),
            cluster::tick);
  }

  private void correct(int treatment) {
    CorrectStateRequest.Builder request = CorrectStateRequest.newBuilder();
    request
        .getCorrectionBuilder()
        .setService(pick(SERVICES))
        .setOperation("work-1")
        .setTreatmentValue(treatment);
    var _ = StateServiceGrpc.newBlockingStub(service.channel()).correctState(request.build());
  }

  private String pick(List<String> all) {
    return all.get(random.nextInt(all.size()));
  }

  private long now() {
    return UnixNanos.of(cluster.front().server.detection.now);
  }

  private void advance(long nanos) {
    cluster.advance(Duration.ofNanos(nanos));
    cluster.front().server.detection.now =
        Instant.EPOCH.plusNanos(cluster.front().clock.unixNanos());
  }
}
