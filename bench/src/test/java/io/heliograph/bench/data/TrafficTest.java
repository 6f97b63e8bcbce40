package io.heliograph.bench.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.heliograph.base.time.UnixNanos;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrafficTest {

  private static final long NOW = UnixNanos.of(Instant.parse("2027-01-01T00:00:00Z"));

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);

  @TempDir Path directory;

  @Test
  void request_hasNewTraces_eachTime() throws IOException {
    Traffic traffic = new Traffic(traces(), now::get);

    assertThat(traceId(traffic.next().apply(0)))
        .isNotEqualTo(traceId(traffic.next().apply(0)))
        .isNotEqualTo(traceId(traffic.next().apply(0)));
  }

  /** No series goes back in time. */
  @Test
  void points_areLater_eachTime() throws IOException {
    Traffic traffic = new Traffic(metrics(), now::get);

    int last = traffic.file().size() - 1;
    long once = timeUnixNano(traffic.next().apply(last));
    long twice = timeUnixNano(traffic.next().apply(last));
    assertThat(twice).isEqualTo(once + DataSet.SPAN.toNanos());
    assertThat(timeUnixNano(traffic.next().apply(0))).isGreaterThan(twice);
  }

  @Test
  void spans_startAtThePresent_andKeepTheirDuration() throws IOException {
    Traffic traffic = new Traffic(traces(), now::get);
    for (int pass = 0; pass < 2; pass++) {
      now.set(now.get().plusSeconds(1));
      Span span = span(traffic.next().apply(0));
      assertThat(span.getStartTimeUnixNano()).isEqualTo(UnixNanos.of(now.get()));
      assertThat(span.getEndTimeUnixNano()).isEqualTo(span.getStartTimeUnixNano() + 1);
    }
  }

  /** References to a span must stay valid in every pass. */
  @Test
  void child_keepsItsParent() throws IOException {
    Traffic traffic = new Traffic(traces(), now::get);
    var _ = traffic.next().apply(0);
    IntFunction<byte[]> second = traffic.next();
    Span parent = span(second.apply(0));
    Span child = span(second.apply(1));
    assertThat(parent.getSpanId()).isNotEqualTo(id("span-001"));
    assertThat(child.getTraceId()).isEqualTo(parent.getTraceId());
    assertThat(child.getParentSpanId()).isEqualTo(parent.getSpanId());
  }

  private RequestFile traces() throws IOException {
    Span parent =
        Span.newBuilder()
            .setTraceId(id("trace-0000000001"))
            .setSpanId(id("span-001"))
            .setStartTimeUnixNano(NOW)
            .setEndTimeUnixNano(NOW + 1)
            .build();
    Span child =
        parent.toBuilder().setSpanId(id("span-002")).setParentSpanId(parent.getSpanId()).build();
    return file(Signal.TRACES, request(parent), request(child));
  }

  private RequestFile metrics() throws IOException {
    return file(Signal.METRICS, gaugeAt(NOW), gaugeAt(NOW + 1));
  }

  private static Message request(Span span) {
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    request.addResourceSpansBuilder().addScopeSpansBuilder().addSpans(span);
    return request.build();
  }

  private static Message gaugeAt(long unixNanos) {
    ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.newBuilder();
    request
        .addResourceMetricsBuilder()
        .addScopeMetricsBuilder()
        .addMetricsBuilder()
        .setName("queue.size")
        .getGaugeBuilder()
        .addDataPointsBuilder()
        .setTimeUnixNano(unixNanos)
        .setAsInt(1);
    return request.build();
  }

  private RequestFile file(Signal signal, Message... requests) throws IOException {
    Path path = directory.resolve("requests.bin");
    try (OutputStream out = Files.newOutputStream(path)) {
      for (Message request : requests) {
        request.writeDelimitedTo(out);
      }
    }
    return RequestFile.open(signal, path);
  }

  private static ByteString id(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private static Object traceId(byte[] request) throws InvalidProtocolBufferException {
    return span(request).getTraceId();
  }

  private static Span span(byte[] request) throws InvalidProtocolBufferException {
    return ExportTraceServiceRequest.parseFrom(request)
        .getResourceSpans(0)
        .getScopeSpans(0)
        .getSpans(0);
  }

  private static long timeUnixNano(byte[] request) throws InvalidProtocolBufferException {
    Metric metric =
        ExportMetricsServiceRequest.parseFrom(request)
            .getResourceMetrics(0)
            .getScopeMetrics(0)
            .getMetrics(0);
    return metric.getGauge().getDataPoints(0).getTimeUnixNano();
  }
}
