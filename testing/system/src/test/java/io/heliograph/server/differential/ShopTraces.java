package io.heliograph.server.differential;

import static io.heliograph.testkit.otlp.OtlpValues.attribute;
import static io.heliograph.testkit.otlp.OtlpValues.number;
import static io.heliograph.testkit.otlp.OtlpValues.text;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CLIENT;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CONSUMER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_INTERNAL;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_PRODUCER;
import static io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_SERVER;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Generates the shop's traces: calls between services, to a database and through a queue. */
final class ShopTraces {

  /** A span and the process that sent it. */
  record Emitted(Instance instance, Span span) {

    /**
     * False for both spans of staging's call to orders, whose client names no peer. The service
     * graph has such a call only if both spans are in one shard, which for a late span depends on
     * the shard map.
     */
    boolean mayBeLate() {
      return !(instance.environment().equals("staging") && span.getName().equals("place"));
    }
  }

  private static final long MILLISECOND = 1_000_000;

  private final SplittableRandom random;

  ShopTraces(SplittableRandom random) {
    this.random = random;
  }

  /**
   * @param isFaulty whether risk is slow and often fails
   * @param mayCalleesFail false if spans will arrive late. The service graph sees a callee's error
   *     only if it is in the shard of its caller, which a change of the map can prevent
   */
  List<Emitted> trace(
      List<Instance> running, long startUnixNanos, boolean isFaulty, boolean mayCalleesFail) {
    return new Trace(running, isFaulty, mayCalleesFail).generate(startUnixNanos);
  }

  static ExportTraceServiceRequest request(List<Emitted> spans) {
    Map<Instance, ScopeSpans.Builder> scopes = new LinkedHashMap<>();
    for (Emitted emitted : spans) {
      scopes
          .computeIfAbsent(
              emitted.instance(), _ -> ScopeSpans.newBuilder().setScope(Instance.SCOPE))
          .addSpans(emitted.span());
    }
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    scopes.forEach((instance, scope) ->
        request.addResourceSpans(
            ResourceSpans.newBuilder().setResource(instance.resource()).addScopeSpans(scope)));
    return request.build();
  }

  private ByteString id(int sizeBytes) {
    byte[] id = new byte[sizeBytes];
    random.nextBytes(id);
    return ByteString.copyFrom(id);
  }

  private final class Trace {

    private final List<Instance> running;
    private final boolean isFaulty;
    private final boolean mayCalleesFail;
    private final ByteString traceId = id(16);
    private final String environment = random.nextInt(6) == 0 ? "staging" : "production";
    private final String state = random.nextInt(8) == 0 ? "ot=th:c" : "";
    private final String symbol = "SYM" + random.nextInt(5);
    private final List<Emitted> spans = new ArrayList<>();

    Trace(List<Instance> running, boolean isFaulty, boolean mayCalleesFail) {
      this.running = running;
      this.mayCalleesFail = mayCalleesFail;
      this.isFaulty = isFaulty;
    }

    List<Emitted> generate(long startUnixNanos) {
      Instance gateway = instance("gateway");
      String route = List.of("/orders", "/cancel", "/quotes").get(random.nextInt(3));
      Span.Builder root =
          span("POST " + route, SPAN_KIND_SERVER, startUnixNanos, random.nextLong(50, 900))
              .addAttributes(attribute("http.route", text(route)))
              .addAttributes(attribute("order.id", text("order-" + random.nextInt(300))));
      emit(gateway, root, 20);
      Span.Builder call = call(gateway, root, "place", "orders.internal");
      if (random.nextInt(12) != 0) {
        order(call);
      }
      return spans;
    }

    private void order(Span.Builder call) {
      Instance orders = instance("orders");
      Span.Builder place = emit(orders, child(call, "place", SPAN_KIND_SERVER), 15);
      for (int i = random.nextInt(3); i > 0; i--) {
        Span.Builder query =
            child(place, "SELECT orders", SPAN_KIND_CLIENT)
                .addAttributes(attribute("db.system", text("postgresql")))
                .addAttributes(attribute("server.address", text("orders-db")));
        emit(orders, query, 40);
      }
      if (environment.equals("production")) {
        checkRisk(call(orders, place, "check", "risk.internal"));
        if (random.nextBoolean()) {
          Span.Builder send = emit(orders, message(place, "send", SPAN_KIND_PRODUCER), 60);
          emit(instance("matching"), message(send, "process", SPAN_KIND_CONSUMER), 30);
        }
      }
    }

    private void checkRisk(Span.Builder call) {
      Instance risk = instance("risk");
      Span.Builder check = child(call, "check", SPAN_KIND_SERVER);
      if (isFaulty) {
        check.setEndTimeUnixNano(check.getEndTimeUnixNano() + 2_000 * MILLISECOND);
      }
      emit(risk, check, isFaulty ? 2 : 30);
      Span.Builder score = child(check, "score", SPAN_KIND_INTERNAL);
      score.addLinks(Span.Link.newBuilder().setTraceId(id(16)).setSpanId(id(8)));
      emit(risk, score, 50);
    }

    private Span.Builder call(Instance caller, Span.Builder parent, String name, String peer) {
      Span.Builder call = child(parent, name, SPAN_KIND_CLIENT);
      // Each shard learns addresses from its own calls, and staging has too few.
      if (environment.equals("production")) {
        call.addAttributes(attribute("server.address", text(peer)));
      }
      return emit(caller, call, 25);
    }

    private Span.Builder message(Span.Builder parent, String operation, Span.SpanKind kind) {
      return child(parent, operation + " fills", kind)
          .addAttributes(attribute("messaging.system", text("kafka")))
          .addAttributes(attribute("messaging.destination.name", text("fills")));
    }

    private Span.Builder child(Span.Builder parent, String name, Span.SpanKind kind) {
      long nanos = parent.getEndTimeUnixNano() - parent.getStartTimeUnixNano();
      long start = parent.getStartTimeUnixNano() + random.nextLong(1 + nanos / 4);
      return span(name, kind, start, random.nextLong(1 + nanos * 3 / 4) / MILLISECOND)
          .setParentSpanId(parent.getSpanId());
    }

    private Span.Builder span(String name, Span.SpanKind kind, long startUnixNanos, long millis) {
      AnyValue price = AnyValue.newBuilder().setDoubleValue(random.nextDouble(100)).build();
      return Span.newBuilder()
          .setTraceId(traceId)
          .setSpanId(id(8))
          .setTraceState(state)
          .setName(name)
          .setKind(kind)
          .setStartTimeUnixNano(startUnixNanos)
          .setEndTimeUnixNano(startUnixNanos + millis * MILLISECOND + random.nextLong(MILLISECOND))
          .addAttributes(attribute("order.symbol", text(symbol)))
          .addAttributes(attribute("order.size", number(random.nextInt(100))))
          .addAttributes(attribute("order.price", price));
    }

    /** Adds the span, which fails once in {@code failsOneIn} times. */
    private Span.Builder emit(Instance instance, Span.Builder span, int failsOneIn) {
      boolean isCallee = span.getKind() == SPAN_KIND_SERVER && !span.getParentSpanId().isEmpty();
      if (random.nextInt(failsOneIn) == 0 && (mayCalleesFail || !isCallee)) {
        span.setStatus(
                Status.newBuilder()
                    .setCode(Status.StatusCode.STATUS_CODE_ERROR)
                    .setMessage("limit exceeded for " + symbol))
            .addEvents(
                Span.Event.newBuilder()
                    .setName("exception")
                    .setTimeUnixNano(span.getEndTimeUnixNano())
                    .addAttributes(attribute("exception.type", text("LimitException"))));
      }
      spans.add(new Emitted(instance, span.build()));
      return span;
    }

    private Instance instance(String service) {
      List<Instance> candidates =
          running.stream()
              .filter(found -> found.service().equals(service))
              .filter(found -> found.environment().equals(environment))
              .toList();
      return candidates.get(random.nextInt(candidates.size()));
    }
  }
}
