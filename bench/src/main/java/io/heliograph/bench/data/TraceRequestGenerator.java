package io.heliograph.bench.data;

import com.google.protobuf.ByteString;
import io.heliograph.demo.simulation.RandomValues;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates traces through the fleet. Each pod exports its own spans, so a trace's spans arrive in
 * several requests and at different times. Confined to one thread.
 */
final class TraceRequestGenerator {

  private static final int TRACE_SPANS_MAX = 300;
  private static final double MEDIAN_SPANS = 20;
  private static final double MEDIAN_NANOS = 2_000_000;

  private static final List<String> ROUTES =
      List.of("/orders", "/orders/{id}", "/positions", "/quotes/{symbol}", "/margin", "/sessions");
  private static final List<String> STATEMENTS =
      List.of(
          "SELECT id, state, quantity FROM orders WHERE account = ? AND day = ?",
          "UPDATE positions SET quantity = quantity + ? WHERE account = ? AND symbol = ?",
          "INSERT INTO entries (account, amount, currency, booked_at) VALUES (?, ?, ?, ?)");
  private static final List<String> SYMBOLS =
      List.of("VOD.L", "BP.L", "HSBA.L", "AZN.L", "RIO.L", "GSK.L", "ULVR.L", "BARC.L");

  private final RandomValues random;
  private final List<Pod> fleet;
  private final PodBatches<Span> batches;

  TraceRequestGenerator(RandomValues random, List<Pod> fleet, int batchItems, RequestSink sink) {
    this.random = random;
    this.fleet = fleet;
    this.batches = new PodBatches<>(batchItems, TraceRequestGenerator::request, sink);
  }

  /** Generates a trace that starts at {@code startUnixNanos}, and sends any full batches. */
  void trace(long startUnixNanos) throws IOException {
    ByteString traceId = RandomIds.traceId(random);
    int spans = (int) Math.clamp(random.logNormal(MEDIAN_SPANS, 0.9), 1, TRACE_SPANS_MAX);
    trace(traceId, startUnixNanos, spans);
  }

  /**
   * Generates a trace with the given span count. In a very large trace, the root has many subtrees.
   */
  void trace(ByteString traceId, long startUnixNanos, int spans) throws IOException {
    List<ByteString> parents = new ArrayList<>();
    for (int i = 0; i < spans; i++) {
      ByteString spanId = RandomIds.spanId(random);
      Pod pod = random.of(fleet);
      Span.Builder span = span(startUnixNanos + i * 20_000L).setTraceId(traceId).setSpanId(spanId);
      if (!parents.isEmpty()) {
        span.setParentSpanId(parents.get(random.below(parents.size())));
      }
      if (parents.size() > TRACE_SPANS_MAX) {
        parents.subList(1, parents.size()).clear();
      }
      parents.add(spanId);
      batches.add(pod, span.build());
    }
  }

  private Span.Builder span(long startUnixNanos) {
    long duration = (long) random.logNormal(MEDIAN_NANOS, 1.2);
    Span.Builder span =
        Span.newBuilder()
            .setFlags(0x101)
            .setStartTimeUnixNano(startUnixNanos)
            .setEndTimeUnixNano(startUnixNanos + duration);
    switch (random.below(4)) {
      case 0 -> http(span, Span.SpanKind.SPAN_KIND_SERVER);
      case 1 -> http(span, Span.SpanKind.SPAN_KIND_CLIENT);
      case 2 -> database(span);
      default -> messaging(span);
    }
    span.addAttributes(Attributes.of("thread.id", 20 + random.below(60)))
        .addAttributes(Attributes.of("trading.symbol", random.of(SYMBOLS)))
        .addAttributes(Attributes.of("trading.account", "ACC-" + random.below(5_000)))
        .addAttributes(Attributes.of("trading.order.id", "ORD-" + random.hex(10)));
    return random.chance(0.01) ? failed(span) : span;
  }

  private void http(Span.Builder span, Span.SpanKind kind) {
    String route = random.of(ROUTES);
    span.setKind(kind)
        .setName("POST " + route)
        .addAttributes(Attributes.of("http.request.method", "POST"))
        .addAttributes(Attributes.of("http.response.status_code", 200))
        .addAttributes(Attributes.of("http.route", route))
        .addAttributes(Attributes.of("url.path", route + "/" + random.hex(6)))
        .addAttributes(Attributes.of("url.scheme", "https"))
        .addAttributes(Attributes.of("server.address", "api.trading.example"))
        .addAttributes(Attributes.of("server.port", 8443))
        .addAttributes(Attributes.of("network.protocol.version", "2"));
  }

  private void database(Span.Builder span) {
    span.setKind(Span.SpanKind.SPAN_KIND_CLIENT)
        .setName("SELECT trading")
        .addAttributes(Attributes.of("db.system.name", "postgresql"))
        .addAttributes(Attributes.of("db.namespace", "trading"))
        .addAttributes(Attributes.of("db.query.text", random.of(STATEMENTS)))
        .addAttributes(Attributes.of("db.response.returned_rows", random.below(50)))
        .addAttributes(Attributes.of("server.address", "pg-" + random.below(4)))
        .addAttributes(Attributes.of("server.port", 5432));
  }

  private void messaging(Span.Builder span) {
    span.setKind(Span.SpanKind.SPAN_KIND_PRODUCER)
        .setName("send order-events")
        .addAttributes(Attributes.of("messaging.system", "kafka"))
        .addAttributes(Attributes.of("messaging.operation.type", "send"))
        .addAttributes(Attributes.of("messaging.destination.name", "order-events"))
        .addAttributes(Attributes.of("messaging.destination.partition.id", "" + random.below(32)))
        .addAttributes(Attributes.of("messaging.kafka.offset", random.below(1 << 30)))
        .addAttributes(Attributes.of("messaging.message.body.size", 200 + random.below(900)));
  }

  private static Span.Builder failed(Span.Builder span) {
    return span.setStatus(
            Status.newBuilder()
                .setCode(Status.StatusCode.STATUS_CODE_ERROR)
                .setMessage("deadline exceeded"))
        .addEvents(
            Span.Event.newBuilder()
                .setName("exception")
                .setTimeUnixNano(span.getEndTimeUnixNano())
                .addAttributes(Attributes.of("exception.type", "java.util.TimeoutException"))
                .addAttributes(Attributes.of("exception.message", "deadline exceeded")));
  }

  /** Sends the pending batches. */
  void finish() throws IOException {
    batches.finish();
  }

  private static ExportTraceServiceRequest request(Pod pod, List<Span> spans) {
    return ExportTraceServiceRequest.newBuilder()
        .addResourceSpans(
            ResourceSpans.newBuilder()
                .setResource(pod.resource())
                .addScopeSpans(ScopeSpans.newBuilder().setScope(pod.scope()).addAllSpans(spans)))
        .build();
  }
}
