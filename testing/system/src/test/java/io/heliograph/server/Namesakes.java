package io.heliograph.server;

import com.google.protobuf.ByteString;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.time.UnixNanos;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;

/**
 * The spans of services that have the same names in the namespaces shop and billing. Times count
 * from {@link #RECORDED}. The released data {@code 064b7a6-incidents} has the 27 hours before it.
 * In minutes:
 *
 * <ul>
 *   <li>shop/cart fails from -90 to -87, before billing/cart first appears at -60.
 *   <li>shop/api fails from -45 to -42, and again from 15.
 *   <li>billing/api fails from -3 to 1.
 *   <li>The jobs shop/report and billing/report are ten times slower from -70.
 * </ul>
 */
final class Namesakes {

  static final Instant RECORDED = Instant.parse("2016-03-02T12:00:00Z");

  private static final int REQUEST_INTERVAL_SECONDS = 5;

  private Namesakes() {}

  static ExportTraceServiceRequest spans(int fromSecond, int toSecond) {
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    for (String namespace : List.of("shop", "billing")) {
      for (String name : List.of("api", "cart", "report")) {
        ResourceSpans.Builder resource = request.addResourceSpansBuilder();
        resource
            .getResourceBuilder()
            .addAttributes(text("service.namespace", namespace))
            .addAttributes(text("service.name", name));
        ScopeSpans.Builder scope = resource.addScopeSpansBuilder();
        for (int second = fromSecond; second < toSecond; second += REQUEST_INTERVAL_SECONDS) {
          addSpan(scope, namespace + "/" + name, second);
        }
      }
    }
    return request.build();
  }

  /** A request every five seconds of one service, such as {@code shop/api} or {@code /api}. */
  static ExportTraceServiceRequest requests(
      String service, int fromSecond, int toSecond, boolean fail) {
    ServiceId id = ServiceId.ofQualified(service).getFirst();
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    ResourceSpans.Builder resource = request.addResourceSpansBuilder();
    resource
        .getResourceBuilder()
        .addAttributes(text("service.namespace", id.namespace()))
        .addAttributes(text("service.name", id.name()));
    ScopeSpans.Builder scope = resource.addScopeSpansBuilder();
    for (int second = fromSecond; second < toSecond; second += REQUEST_INTERVAL_SECONDS) {
      Span.Builder span =
          span(service, second, 10).setName("POST /orders").setKind(Span.SpanKind.SPAN_KIND_SERVER);
      span.getStatusBuilder()
          .setCode(
              fail ? Status.StatusCode.STATUS_CODE_ERROR : Status.StatusCode.STATUS_CODE_UNSET);
      scope.addSpans(span);
    }
    return request.build();
  }

  private static void addSpan(ScopeSpans.Builder scope, String service, int second) {
    int minute = Math.floorDiv(second, 60);
    if (service.endsWith("/report")) {
      if (second % 600 == 0) {
        scope.addSpans(
            span(service, second, minute < -70 ? 2_000 : 20_000)
                .setName("export")
                .setKind(Span.SpanKind.SPAN_KIND_INTERNAL));
      }
    } else if (!service.equals("billing/cart") || minute >= -60) {
      Span.Builder span = span(service, second, service.startsWith("shop/") ? 10 : 80);
      if (fails(service, minute)) {
        span.getStatusBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR);
      }
      scope.addSpans(span.setName("POST /orders").setKind(Span.SpanKind.SPAN_KIND_SERVER));
    }
  }

  private static boolean fails(String service, int minute) {
    return switch (service) {
      case "shop/cart" -> minute >= -90 && minute < -87;
      case "shop/api" -> (minute >= -45 && minute < -42) || minute >= 15;
      case "billing/api" -> minute >= -3 && minute < 1;
      default -> false;
    };
  }

  private static Span.Builder span(String service, int endSecond, int millis) {
    Instant end = RECORDED.plusSeconds(endSecond);
    ByteBuffer id = ByteBuffer.allocate(16).putLong(service.hashCode()).putLong(endSecond);
    return Span.newBuilder()
        .setTraceId(ByteString.copyFrom(id.array()))
        .setSpanId(ByteString.copyFrom(id.array(), 0, 8))
        .setStartTimeUnixNano(UnixNanos.of(end.minusMillis(millis)))
        .setEndTimeUnixNano(UnixNanos.of(end));
  }

  private static KeyValue text(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }
}
