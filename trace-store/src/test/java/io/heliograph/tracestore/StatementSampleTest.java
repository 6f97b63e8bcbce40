package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.dependency.CallSample;
import io.heliograph.tracestore.dependency.NPlusOne;
import io.heliograph.tracestore.dependency.StatementCalls;
import io.heliograph.tracestore.dependency.StatementRanking;
import io.heliograph.tracestore.dependency.StatementRollup;
import io.heliograph.tracestore.dependency.StatementScan;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Statements of many pages: the sample, and the limit on distinct statements. */
class StatementSampleTest {

  private final TestStore store = new TestStore(TestStore.SMALL, FaultFileSystem.create());

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void sample_isScaledToTheCallsOfTheMap() {
    Dependency database = send(4_000, call -> call % 4 == 0 ? "DELETE FROM a" : "SELECT " + call);

    StatementRanking ranking =
        rank(database, CallSample.bounded(database.callers(), TimeRange.ALL, 2_000_000));

    assertThat(ranking.isSampled()).isTrue();
    assertThat(ranking.examinedCalls()).isBetween(500L, 2_000L);
    assertThat(ranking.statements().getFirst().text()).isEqualTo("SELECT ?");
    assertThat(ranking.statements().getFirst().red().spanCount()).isBetween(2_900L, 3_100L);
    assertThat(ranking.statements().getLast().red().durationNanos()).isBetween(900L, 1_100L);
  }

  @Test
  void rollups_replaceTheSample_andHaveItsRareStatementsAndPatterns() throws IOException {
    Dependency database =
        send(
            4_000,
            call ->
                call == 1_234
                    ? "DELETE FROM a"
                    : call % 50 < 6 ? "SELECT b" : "SELECT c" + call % 50,
            call -> call / 10);
    StatementRanking exact = rank(database, CallSample.all(database.callers(), TimeRange.ALL));
    store.store().rollups().updateAll(List.of(StatementRollup.KIND));

    CallSample sample = CallSample.bounded(database.callers(), TimeRange.ALL, 2_000_000);
    assertThat(rank(database, sample).examinedCalls())
        .as("before the first demand")
        .isLessThan(4_000);

    store.store().rollups().updateAll(List.of(StatementRollup.KIND));
    StatementRanking stored = rank(database, sample);

    assertThat(stored.examinedCalls()).isEqualTo(4_000);
    assertThat(counts(stored)).isEqualTo(counts(exact)).containsEntry("DELETE FROM a", 1L);
    assertThat(stored.patterns())
        .usingRecursiveComparison()
        .ignoringFields("example.weight")
        .isEqualTo(exact.patterns());
    assertThat(stored.patterns()).extracting(NPlusOne::requests).containsExactly(80.0);
    TimeRange half = new TimeRange(0, RandomTraces.BASE_UNIX_NANOS + 2_000);
    assertThat(rank(database, new CallSample(sample.keys(), half, 0.25)).examinedCalls())
        .as("a slice that the range cuts")
        .isBetween(1L, 2_000L);
  }

  @Test
  void sliceWithTooManyStatements_isSampled() throws IOException {
    Dependency database = send(4_000, call -> "SELECT c" + call);
    var _ = rank(database, CallSample.bounded(database.callers(), TimeRange.ALL, 2_000_000));
    store.store().rollups().updateAll(List.of(StatementRollup.KIND));

    StatementRanking ranking =
        rank(database, CallSample.bounded(database.callers(), TimeRange.ALL, 2_000_000));

    assertThat(ranking.examinedCalls()).isBetween(500L, 3_000L);
  }

  private static Map<String, Long> counts(StatementRanking ranking) {
    return ranking.statements().stream()
        .collect(Collectors.toMap(StatementCalls::text, calls -> calls.red().spanCount()));
  }

  @Test
  void rareDependency_isNotSampled() {
    Dependency database = send(150, _ -> "SELECT 1");

    assertThat(CallSample.bounded(database.callers(), TimeRange.ALL, 10_000_000).isPartial())
        .isFalse();
  }

  @Test
  void statementsAboveTheLimit_areCountedTogether() {
    Dependency database = send(10_050, call -> "SELECT c" + call);

    StatementRanking ranking = rank(database, CallSample.all(database.callers(), TimeRange.ALL));

    assertThat(ranking.statements()).hasSize(10_001);
    assertThat(ranking.statements().getFirst().text()).isEqualTo("(other)");
    assertThat(ranking.statements().getFirst().red().spanCount()).isEqualTo(50);
  }

  private Dependency send(int calls, IntFunction<String> query) {
    return send(calls, query, call -> call);
  }

  /**
   * Sends calls of one nanosecond each, 250 per page, and updates the service rollups.
   *
   * @param trace the calls of a trace have the same parent, which is not sent
   */
  private Dependency send(int calls, IntFunction<String> query, IntUnaryOperator trace) {
    for (int first = 0; first < calls; first += 250) {
      TracesData.Builder request = TracesData.newBuilder();
      ScopeSpans.Builder scope =
          request
              .addResourceSpansBuilder()
              .setResource(Resource.newBuilder().addAttributes(text("service.name", "shop")))
              .addScopeSpansBuilder();
      for (int call = first; call < Math.min(calls, first + 250); call++) {
        ByteString id = ByteString.copyFrom(Longs.toByteArray(call + 1));
        ByteString parent = ByteString.copyFrom(Longs.toByteArray(~trace.applyAsInt(call)));
        scope
            .addSpansBuilder()
            .setTraceId(parent.concat(parent))
            .setParentSpanId(parent)
            .setSpanId(id)
            .setKind(Span.SpanKind.SPAN_KIND_CLIENT)
            .setStartTimeUnixNano(RandomTraces.BASE_UNIX_NANOS + call)
            .setEndTimeUnixNano(RandomTraces.BASE_UNIX_NANOS + call + 1)
            .addAttributes(text("db.system", "h2"))
            .addAttributes(text("db.name", "orders"))
            .addAttributes(text("db.statement", query.apply(call)));
      }
      store.send(request.build());
      store.pass(Duration.ofSeconds(2));
    }
    store.checkpoint();
    store.rollUp();
    Listing<ServiceCall> graph =
        store.read(budget ->
            store
                .store()
                .red(TenantScope.all(TestStore.TENANT), budget)
                .serviceGraph(Optional.empty(), TimeRange.ALL));
    return Dependency.of(graph.entries(), _ -> {}).getFirst();
  }

  private StatementRanking rank(Dependency database, CallSample sample) {
    StatementScan.Result result =
        store.read(budget ->
            store
                .store()
                .analyze(TenantScope.all(TestStore.TENANT), new StatementScan(sample), budget));
    assertThat(result.outcome().warnings()).isEmpty();
    return StatementRanking.of(database, sample, List.of(result), _ -> Map.of());
  }

  private static KeyValue text(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }
}
