package io.heliograph.metricstore;

import com.google.protobuf.ByteString;
import io.heliograph.ingestlog.IngestFrame;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;

/** Applies the contract to span metrics: no crash duplicates or loses a span. */
class SpanMetricsContractTest extends MetricStoreContractTest {

  @Override
  int maxSeries() {
    return 1_000;
  }

  /** Some spans are late; between them come metrics. */
  @Override
  protected IngestFrame frame(long number, long receivedUnixNanos) {
    if (number % 5 == 0) {
      return super.frame(number, receivedUnixNanos);
    }
    long end = receivedUnixNanos - Duration.ofSeconds(number * 7 % 40).toNanos();
    Duration duration = Duration.ofMillis(1 + number * 37 % 900);
    Span.Builder span = Spans.span("GET /" + number % 7, end, duration);
    return Spans.frame(
        TENANTS.get((int) (number % TENANTS.size())),
        receivedUnixNanos,
        Spans.of(
            "service-" + number % 2,
            "1." + number / 50,
            number % 6 == 0 ? Spans.failed(span) : span,
            call(Span.SpanKind.SPAN_KIND_SERVER, number, receivedUnixNanos),
            call(Span.SpanKind.SPAN_KIND_CLIENT, number + 3, receivedUnixNanos),
            Spans.span("GET /", receivedUnixNanos, duration).setTraceState("ot=th:c")));
  }

  /** Client spans come before the server's, if that comes at all. */
  private static Span.Builder call(Span.SpanKind kind, long number, long end) {
    ByteString id = ByteString.copyFrom(Spans.id(number + 1));
    Span.Builder span =
        Spans.span("call", end, Duration.ofMillis(3))
            .setKind(kind)
            .setTraceId(ByteString.copyFrom(Spans.id(1, 2)))
            .setSpanId(id);
    return kind == Span.SpanKind.SPAN_KIND_CLIENT
        ? span.addAttributes(RandomMetrics.text("server.address", "host"))
        : span.setParentSpanId(id);
  }
}
