package io.heliograph.tracestore;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Traces of services that call each other, a database and a topic, with their expected service
 * graph. Each service exports separately, so a trace may arrive in fragments.
 */
final class RandomCalls {

  private static final int SERVICES = 5;
  private static final int DEPTH_MAX = 4;

  /** A call as the graph counts it. */
  record Call(String from, String to, long startUnixNanos, long durationNanos, boolean isError) {}

  private final SplittableRandom random;
  private final List<Call> calls = new ArrayList<>();
  private final List<TracesData> unsent = new ArrayList<>();

  RandomCalls(SplittableRandom random) {
    this.random = random;
  }

  /** All calls made so far, the unsent ones included. */
  List<Call> calls() {
    return calls;
  }

  /** Makes a trace, and returns what was not sent yet, in any order. */
  List<TracesData> trace(long startUnixNanos) {
    Span root = span(id(16), ByteString.EMPTY, SpanKind.SPAN_KIND_SERVER, startUnixNanos).build();
    serve(root, random.nextInt(SERVICES), 0);
    List<TracesData> requests = new ArrayList<>();
    while (!unsent.isEmpty()) {
      requests.add(unsent.remove(random.nextInt(unsent.size())));
    }
    return requests;
  }

  private void serve(Span server, int service, int depth) {
    send(service, server);
    for (int i = random.nextInt(4); i > 0; i--) {
      long start = server.getStartTimeUnixNano() + random.nextLong(1_000_000);
      switch (random.nextInt(depth < DEPTH_MAX ? 5 : 2)) {
        case 0 -> call(service, server, start, "db.system.name", "postgresql", "10.0.0.1");
        case 1 -> message(service, server, start);
        default -> {
          int callee = random.nextInt(SERVICES);
          Span client = call(service, server, start, "peer.service", name(callee), name(callee));
          serve(random.nextInt(3) == 0 ? sharing(client) : answering(client), callee, depth + 1);
        }
      }
    }
  }

  private Span answering(Span client) {
    return span(
            client.getTraceId(),
            client.getSpanId(),
            SpanKind.SPAN_KIND_SERVER,
            client.getStartTimeUnixNano())
        // Otherwise the call's status would depend on whether both spans are in one page.
        .setStatus(client.getStatus())
        .build();
  }

  /** A server's span as Zipkin's clients make it: it has the ID and the parent of its client's. */
  private Span sharing(Span client) {
    return answering(client).toBuilder()
        .setSpanId(client.getSpanId())
        .setParentSpanId(client.getParentSpanId())
        .build();
  }

  private Span call(int service, Span parent, long start, String key, String value, String peer) {
    Span client =
        span(parent.getTraceId(), parent.getSpanId(), SpanKind.SPAN_KIND_CLIENT, start)
            .addAttributes(attribute("server.address", "10.0.0.1"))
            .addAttributes(attribute(key, value))
            .build();
    expect(name(service), peer, client);
    send(service, client);
    return client;
  }

  private void message(int service, Span parent, long start) {
    int receiver = random.nextInt(SERVICES);
    KeyValue topic = attribute("messaging.destination.name", "orders");
    Span sent =
        span(parent.getTraceId(), parent.getSpanId(), SpanKind.SPAN_KIND_PRODUCER, start)
            .addAttributes(topic)
            .build();
    Span received =
        span(parent.getTraceId(), sent.getSpanId(), SpanKind.SPAN_KIND_CONSUMER, start + 5)
            .addAttributes(topic)
            .build();
    expect(name(service), "orders", sent);
    expect("orders", name(receiver), received);
    send(service, sent);
    send(receiver, received);
  }

  private void expect(String from, String to, Span span) {
    calls.add(
        new Call(
            from,
            to,
            span.getStartTimeUnixNano(),
            span.getEndTimeUnixNano() - span.getStartTimeUnixNano(),
            span.getStatus().getCodeValue() == 2));
  }

  private Span.Builder span(ByteString traceId, ByteString parentId, SpanKind kind, long start) {
    return Span.newBuilder()
        .setTraceId(traceId)
        .setSpanId(id(8))
        .setParentSpanId(parentId)
        .setKind(kind)
        .setStartTimeUnixNano(start)
        .setEndTimeUnixNano(start + random.nextLong(1_000_000_000))
        .setStatus(Status.newBuilder().setCodeValue(random.nextInt(4) == 0 ? 2 : 0));
  }

  private ByteString id(int length) {
    byte[] id = new byte[length];
    random.nextBytes(id);
    id[0] |= 1;
    return ByteString.copyFrom(id);
  }

  private static String name(int service) {
    return "service-" + service;
  }

  private static KeyValue attribute(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }

  private void send(int service, Span span) {
    TracesData request =
        TracesData.newBuilder()
            .addResourceSpans(
                ResourceSpans.newBuilder()
                    .setResource(
                        Resource.newBuilder()
                            .addAttributes(attribute("service.name", name(service))))
                    .addScopeSpans(ScopeSpans.newBuilder().addSpans(span)))
            .build();
    if (!unsent.isEmpty() && isSharedWith(unsent.getLast(), span)) {
      unsent.add(unsent.removeLast().toBuilder().mergeFrom(request).build());
    } else {
      unsent.add(request);
    }
  }

  /** Two such spans can be paired only within one page. */
  private static boolean isSharedWith(TracesData before, Span span) {
    ResourceSpans last = before.getResourceSpans(before.getResourceSpansCount() - 1);
    return last.getScopeSpans(0).getSpans(0).getSpanId().equals(span.getSpanId());
  }
}
