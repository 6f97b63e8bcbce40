package io.heliograph.analysis.dependency;

import static io.heliograph.analysis.dependency.CallSpans.MILLI;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CLIENT;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CONSUMER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_PRODUCER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_SERVER;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.dependency.CallSpans.Draft;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.dependency.CallSample;
import io.heliograph.tracestore.dependency.ConsumedMessage;
import io.heliograph.tracestore.dependency.DependencyRead;
import io.heliograph.tracestore.dependency.MessageScan;
import io.heliograph.tracestore.dependency.SpanLookup;
import io.heliograph.tracestore.dependency.StatementRanking;
import io.heliograph.tracestore.dependency.StatementScan;
import io.heliograph.tracestore.span.SpanRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjIntConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tenth of the traces fail and are slow. They are twice as likely to be in the stored sample. */
@Tag("slow")
class StoredCallsTest {

  private static final int TRACES = 3_000;
  private static final String[] ORDERS = {"messaging.destination.name", "orders"};
  private static final TenantScope ALL = TenantScope.all(QueryFixture.TENANT);

  private final CallSpans spans = new CallSpans();
  private QueryFixture server;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = new QueryFixture(directory, AnalysisFixture.SAMPLING);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private void send(ObjIntConsumer<Draft> calls) {
    for (int trace = 0; trace < TRACES; trace++) {
      Draft request = spans.root("shop", SPAN_KIND_SERVER, "GET").at(trace, 1);
      calls.accept(request, trace);
      if (trace % 10 == 0) {
        request.failed();
      }
    }
    server.send(Signal.TRACES, QueryFixture.TENANT, CallSpans.request(spans.take()));
    server.tick();
    server.clock.advance(Duration.ofMinutes(1));
    server.tick();
    server.checkpoint();
    server.tick();
    AnalysisFixture.rollUp(server);
  }

  private static void query(Draft request, String database, String text) {
    request
        .child(SPAN_KIND_CLIENT, "query")
        .with("db.system.name", "postgresql", "server.address", database, "db.query.text", text);
  }

  @Test
  void statements_areWeighted_andARareDatabaseIsReadFromPages() {
    send((request, trace) -> {
      query(request, "busy", trace % 10 == 0 ? "DELETE FROM a" : "SELECT 1");
      if (trace % 20 == 1) {
        query(request, "rare", "SELECT 2");
      }
    });

    StatementRanking busy = rank("busy", 0.01, ALL);

    assertThat(busy.examinedCalls()).as("far more than the share").isBetween(1_400L, 2_300L);
    assertThat(busy.statements().getLast().red().spanCount()).isBetween(270L, 330L);
    assertThat(rank("rare", 0.999, ALL).examinedCalls()).isEqualTo(150);
    TenantScope other =
        new TenantScope(QueryFixture.TENANT, ServiceScope.of(List.of("team"), List.of("other")));
    assertThat(rank("busy", 0.01, other).statements()).isEmpty();
  }

  @Test
  void delays_areThoseOfAnEvenSample_andTheirSendsAreFoundThere() {
    send((request, trace) -> consume(request, trace, false));
    Dependency queue = dependency("orders");
    MessageScan scan = MessageScan.of(queue, sample(queue.consumers(), 0.4));

    MessageScan.Result found = read(scan, ALL);
    List<SpanRef> sends = found.messages().stream().map(ConsumedMessage::origin).toList();
    SpanLookup.Result inSample =
        read(SpanLookup.around(sends, TimeRange.ALL, Optional.of(scan.sample())), ALL);
    SpanLookup.Result inPages =
        read(SpanLookup.around(sends, TimeRange.ALL, Optional.empty()), ALL);

    assertThat(sends).hasSizeBetween(1_100, 1_300);
    assertThat(found.messages())
        .filteredOn(one -> one.timing().nanos() > MILLI)
        .hasSizeBetween(90, 150);
    assertThat(tenthsOfASecond(found)).as("no time is missed").isEqualTo(TRACES / 100);
    assertThat(inSample.spans()).containsExactlyInAnyOrderElementsOf(inPages.spans());
    assertThat(inSample.outcome().statistics().pagesDecoded())
        .isLessThan(inPages.outcome().statistics().pagesDecoded());
  }

  @Test
  void linkedMessages_areReadFromFewPages() {
    send((request, trace) -> consume(request, trace, true));
    Dependency queue = dependency("orders");

    MessageScan.Result found = read(MessageScan.of(queue, sample(queue.consumers(), 0.2)), ALL);

    assertThat(tenthsOfASecond(found)).isBetween(1L, 20L);
  }

  private static long tenthsOfASecond(MessageScan.Result found) {
    return found.messages().stream()
        .map(one -> (one.timing().startUnixNanos() - Telemetry.START_UNIX_NANOS) / (100 * MILLI))
        .distinct()
        .count();
  }

  private void consume(Draft request, int trace, boolean isLinked) {
    Draft send = request.child(SPAN_KIND_PRODUCER, "send").with(ORDERS);
    Draft process =
        isLinked
            ? spans.root("mailer", SPAN_KIND_CONSUMER, "process").linkedTo(send)
            : send.child("mailer", SPAN_KIND_CONSUMER, "process");
    process.with(ORDERS).at(trace, trace % 10 == 0 ? 2 : 1);
  }

  private SearchBudget budget() {
    return SearchBudget.unlimited(new MemoryBudget(1 << 28), () -> 0);
  }

  private Dependency dependency(String name) {
    try (SearchBudget budget = budget()) {
      var graph = store().red(ALL, budget).serviceGraph(Optional.empty(), TimeRange.ALL);
      return Dependency.find(Dependency.of(graph.entries(), _ -> {}), name, _ -> {}).orElseThrow();
    }
  }

  private static CallSample sample(List<ServiceCall> edges, double share) {
    return new CallSample(ServiceCall.keys(edges), TimeRange.ALL, share);
  }

  private StatementRanking rank(String name, double share, TenantScope scope) {
    Dependency database = dependency(name);
    CallSample sample = sample(database.measured(), share);
    return StatementRanking.of(
        database, sample, List.of(read(new StatementScan(sample), scope)), _ -> Map.of());
  }

  private <R> R read(DependencyRead<R> part, TenantScope scope) {
    try (SearchBudget budget = budget()) {
      return store().analyze(scope, part, budget);
    }
  }

  private TraceStore store() {
    return server.shards().local().traces();
  }
}
