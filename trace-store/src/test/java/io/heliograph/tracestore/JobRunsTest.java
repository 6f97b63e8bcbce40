package io.heliograph.tracestore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.ServiceRequests;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.wire.trace.SpanWork;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The requests of a service without server and consumer spans are its runs. */
class JobRunsTest {

  private static final Steps ALL_TIME = new Steps(TimeRange.ALL, 0);

  private final FaultFileSystem files = FaultFileSystem.create();
  private final TestStore store = new TestStore(TestStore.SMALL, files);
  private int traces;

  @AfterEach
  void close() {
    store.close();
  }

  private static Span internal(long trace, long id, long parent) {
    return TestSpans.span(trace, id, parent).toBuilder()
        .setKind(SpanKind.SPAN_KIND_INTERNAL)
        .setName("work")
        .build();
  }

  /** Sends a trace with a root of the given kind, and two nested internal spans. */
  private void sendTrace(String service, SpanKind kind) {
    Span root = internal(++traces, 1, 0).toBuilder().setKind(kind).build();
    store.send(
        TestSpans.request(service, List.of(root, internal(traces, 2, 1), internal(traces, 3, 2))));
    store.checkpoint();
    store.tick();
  }

  private void rollUp() {
    store.pass(Duration.ofMinutes(2));
    store.checkpoint();
    store.tick();
    store.rollUp();
  }

  private Listing<ServiceRequests> read(Optional<String> service) {
    return store
        .read(budget ->
            store
                .store()
                .red(TenantScope.all(TestStore.TENANT), budget)
                .serviceOverview(Optional.empty(), service, Optional.empty(), ALL_TIME))
        .services();
  }

  private static List<String> rows(Listing<ServiceRequests> services) {
    return services.entries().stream()
        .map(one ->
            "%s %d%s"
                .formatted(
                    one.stored().name(), one.total().spanCount(), one.areRoots() ? " roots" : ""))
        .toList();
  }

  private static int pagesRead(Listing<?> listing) {
    return listing.outcome().statistics().pagesDecoded();
  }

  @Test
  void eachRunCountsOnce_withAndWithoutRollups() {
    sendTrace("job", SpanKind.SPAN_KIND_INTERNAL);
    sendTrace("job", SpanKind.SPAN_KIND_UNSPECIFIED);
    Span zeroParent =
        internal(++traces, 1, 0).toBuilder()
            .setParentSpanId(ByteString.copyFrom(new byte[8]))
            .build();
    store.send(TestSpans.request("job", List.of(zeroParent, internal(++traces, 2, 9))));
    sendTrace("shop", SpanKind.SPAN_KIND_SERVER);
    sendTrace("shop", SpanKind.SPAN_KIND_INTERNAL);
    sendTrace("without-runs", SpanKind.SPAN_KIND_CLIENT);
    List<String> expected = List.of("job 3 roots", "shop 1", "without-runs 2");
    assertThat(rows(read(Optional.empty()))).isEqualTo(expected);

    rollUp();
    assertThat(rows(read(Optional.empty()))).isEqualTo(expected);
    assertThat(pagesRead(read(Optional.empty()))).isZero();
    assertThat(rows(read(Optional.of("job")))).containsExactly("job 3 roots");
  }

  /** Attributes are keys and values; a value of digits is an integer. */
  private Span.Builder root(SpanKind kind, String name, String... attributes) {
    Span.Builder span = internal(++traces, 1, 0).toBuilder().setKind(kind).setName(name);
    for (int i = 0; i < attributes.length; i += 2) {
      AnyValue.Builder value = span.addAttributesBuilder().setKey(attributes[i]).getValueBuilder();
      String text = attributes[i + 1];
      var _ =
          text.matches("\\d+")
              ? value.setIntValue(Long.parseLong(text))
              : value.setStringValue(text);
    }
    return span;
  }

  private List<String> work(WorkSelection selection) {
    store.checkpoint();
    store.tick();
    return store
        .read(budget ->
            store
                .store()
                .red(TenantScope.all(TestStore.TENANT), budget)
                .serviceWork(
                    Optional.empty(), Optional.empty(), ServiceBatch.ALL, selection, ALL_TIME))
        .entries()
        .stream()
        .map(one ->
            "%s %s %d".formatted(one.work(), one.name(), one.steps().getFirst().red().spanCount()))
        .toList();
  }

  @Test
  void probesPollsAndLateErrors_haveTheirOwnSeries_withAndWithoutRollups() {
    SpanKind server = SpanKind.SPAN_KIND_SERVER;
    SpanKind consumer = SpanKind.SPAN_KIND_CONSUMER;
    String[] empty = {"messaging.operation.type", "receive", "messaging.batch.message_count", "0"};
    Span.Builder timeout = root(server, "GET");
    timeout
        .setEndTimeUnixNano(timeout.getStartTimeUnixNano() + 90_000_000_000L)
        .getStatusBuilder()
        .setCodeValue(2);
    Span.Builder refused = root(consumer, "orders", empty);
    refused.getStatusBuilder().setCodeValue(2);
    List<Span.Builder> spans =
        List.of(
            timeout,
            root(server, "GET", "url.path", "/cart", "user_agent.original", "curl/8"),
            root(server, "GET", "http.target", "/healthz"),
            root(server, "GET /", "user_agent.original", "kube-probe/1.31"),
            root(server, "GET /users/{id}", "url.path", "/users/health"),
            root(server, "GET /readyz"),
            root(consumer, "orders", empty),
            refused,
            root(consumer, "orders", "messaging.operation", "receive")
                .setParentSpanId(ByteString.copyFromUtf8("producer")),
            root(consumer, "orders", "messaging.operation.type", "process"));
    store.send(TestSpans.request("shop", spans.stream().map(Span.Builder::build).toList()));
    List<String> expected =
        List.of(
            "REQUEST GET 1",
            "REQUEST GET 1",
            "PROBE GET 1",
            "PROBE GET / 1",
            "REQUEST GET /users/{id} 1",
            "PROBE GET /readyz 1",
            "EMPTY_POLL orders 1",
            "POLL orders 1",
            "RECEIVE orders 1",
            "MESSAGE orders 1");
    WorkSelection all = new WorkSelection(Set.of(), Map.of());
    assertThat(work(all)).containsExactlyInAnyOrderElementsOf(expected);

    rollUp();
    store.reopen();
    assertThat(work(all)).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(pagesRead(read(Optional.empty()))).isZero();
    assertThat(work(new WorkSelection(Set.of("GET /"), Map.of("shop", Set.of(SpanWork.values())))))
        .containsExactly("PROBE GET / 1");
  }

  @Test
  void generatedNames_areMerged_andProbesLeaveAJobAJob() {
    List<Span> requests = new ArrayList<>();
    for (int user = 0; user < 40; user++) {
      requests.add(root(SpanKind.SPAN_KIND_SERVER, "GET /users/" + user).build());
    }
    store.send(TestSpans.request("shop", requests));
    assertThat(work(new WorkSelection(Set.of(), Map.of()))).hasSize(33).contains("REQUEST  8");

    sendTrace("worker", SpanKind.SPAN_KIND_INTERNAL);
    store.send(
        TestSpans.request(
            "worker", List.of(root(SpanKind.SPAN_KIND_SERVER, "GET /health").build())));
    rollUp();
    assertThat(rows(read(Optional.of("worker")))).containsExactly("worker 1 roots");
  }
}
