package io.heliograph.server.spanmetrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.ingestlog.file.PayloadCompression;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.TraceStoreConfig;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SpanMetricsBackfillTest {

  private static final String TENANT = "default";

  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-03-01T12:00:00Z"));
  private final FaultFileSystem disk = FaultFileSystem.create();
  private final Path root = disk.path("/data");
  private final TraceStore traces =
      TraceStore.open(
          TraceStoreConfig.DEFAULT,
          root.resolve("traces"),
          PageStoreEnvironment.onConsumerThread(
              clock, clock::nanoTime, new MemoryBudget(1L << 28), Runnable::run, 1));
  private FileIngestLog log = open(FileIngestLogConfig.DEFAULT);
  private String name = "GET /";
  private long requests;

  private FileIngestLog open(FileIngestLogConfig config) {
    return FileIngestLog.open(
        config, root.resolve("ingest-log"), 0, new SplittableRandom(1), clock::nanoTime);
  }

  @AfterEach
  void close() {
    log.close();
    traces.close();
  }

  private void store(int failed, int count, Duration duration) {
    store(failed, count, duration, clock.unixNanos());
  }

  private void store(int failed, int count, Duration duration, long startUnixNanos) {
    TracesData.Builder data = TracesData.newBuilder();
    var scope = data.addResourceSpansBuilder().addScopeSpansBuilder();
    for (int i = 0; i < count; i++) {
      Span.Builder span =
          scope
              .addSpansBuilder()
              .setName(name)
              .setTraceId(ByteString.copyFrom(ByteBuffer.allocate(16).putLong(8, ++requests)))
              .setSpanId(ByteString.copyFrom(ByteBuffer.allocate(8).putLong(0, requests)))
              .setStartTimeUnixNano(startUnixNanos)
              .setEndTimeUnixNano(startUnixNanos + duration.toNanos());
      if (i < failed) {
        span.setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR));
      }
    }
    byte[] payload = data.build().toByteArray();
    traces
        .consumer()
        .apply(
            new IngestFrame(
                Signal.TRACES,
                TENANT,
                clock.unixNanos(),
                IngestFrame.OTLP_PROTOBUF,
                payload,
                0,
                payload.length),
            new LogPosition(0, requests));
    traces.consumer().publish(0, requests + 1);
  }

  private SpanMetricsBackfill history() {
    return new SpanMetricsBackfill(traces, log, root, clock);
  }

  /** The metrics that were appended to the log. */
  private List<Metric> appended() throws IOException {
    List<Metric> metrics = new ArrayList<>();
    try (LogReader reader = log.openReader(0, 0)) {
      while (reader.poll(Duration.ZERO) instanceof LogEntry.Delivered delivered) {
        IngestFrame frame = delivered.frame();
        assertThat(frame.kind()).isEqualTo(FrameKind.METRICS);
        MetricsData.parseFrom(
                ByteString.copyFrom(frame.payload(), frame.payloadOffset(), frame.payloadLength()))
            .getResourceMetricsList()
            .forEach(resource -> metrics.addAll(resource.getScopeMetrics(0).getMetricsList()));
      }
    }
    return metrics;
  }

  private static List<Metric> named(String name, List<Metric> metrics) {
    return metrics.stream().filter(metric -> metric.getName().equals(name)).toList();
  }

  @Test
  void storedSpans_haveTheirMetricsOnce() throws IOException {
    store(0, 3, Duration.ofMillis(8));
    clock.advance(Duration.ofHours(2));
    store(2, 10, Duration.ofMillis(100));
    clock.advance(Duration.ofMinutes(1));
    try (SpanMetricsBackfill first = history()) {
      assertThat(first.begin()).isFalse();
      first.takeAll();
      assertThat(first.begin()).isTrue();
    }
    List<Metric> metrics = appended();
    List<Metric> calls = named("traces_spanmetrics_calls", metrics);
    assertThat(calls).hasSize(2);
    assertThat(calls.getLast().getSum().getDataPointsList())
        .extracting(NumberDataPoint::getAsInt)
        .containsExactlyInAnyOrder(8L, 2L);
    HistogramDataPoint latency =
        named("traces_spanmetrics_latency", metrics).getFirst().getHistogram().getDataPoints(0);
    assertThat(latency.getCount()).isEqualTo(3);
    assertThat(latency.getSum()).isBetween(0.022, 0.026);
    assertThat(latency.getTimeUnixNano())
        .isEqualTo(Instant.parse("2026-03-01T12:00:10Z").getEpochSecond() * 1_000_000_000);

    store(0, 1, Duration.ofMillis(8));
    try (SpanMetricsBackfill second = history()) {
      assertThat(second.begin()).as("later spans are no history").isTrue();
      second.takeAll();
    }
    assertThat(appended()).hasSameSizeAs(metrics);
  }

  @Test
  void oldSpansThatArriveAfterTheFirstStart_areNotBackfilled() {
    try (SpanMetricsBackfill first = history()) {
      assertThat(first.begin()).isTrue();
    }
    store(0, 1, Duration.ofMillis(8), clock.unixNanos() - Duration.ofHours(1).toNanos());
    try (SpanMetricsBackfill second = history()) {
      assertThat(second.begin()).isTrue();
    }
  }

  @Test
  void spansOfASharedLog_areNotBackfilled() {
    SpanMetricsBackfill.none(root);
    store(0, 1, Duration.ofMillis(8));
    clock.advance(Duration.ofMinutes(1));
    try (SpanMetricsBackfill history = history()) {
      assertThat(history.begin()).isTrue();
    }
  }

  @Test
  void partThatIsLongerThanAFrame_isCut() throws IOException {
    log.close();
    log =
        open(
            new FileIngestLogConfig(
                1 << 20,
                64 << 20,
                0,
                2 << 10,
                PayloadCompression.ZSTD,
                Duration.ofSeconds(1),
                Duration.ofMillis(1),
                64 << 10));
    for (int step = 0; step < 50; step++) {
      for (int operation = 0; operation < 20; operation++) {
        name = "GET /" + operation;
        store(0, 1, Duration.ofMillis(8));
      }
      clock.advance(Duration.ofSeconds(10));
    }
    try (SpanMetricsBackfill history = history()) {
      assertThat(history.begin()).isFalse();
      history.takeAll();
    }
    assertThat(named("traces_spanmetrics_calls", appended()))
        .flatExtracting(metric -> metric.getSum().getDataPointsList())
        .hasSize(1_000);
  }

  @Test
  void interruptedBackfill_resumesWhereItStopped() throws IOException {
    store(0, 1, Duration.ofMillis(8));
    clock.advance(Duration.ofMinutes(30));
    store(0, 1, Duration.ofMillis(8));
    clock.advance(Duration.ofMinutes(1));
    try (SpanMetricsBackfill history = history()) {
      assertThat(history.begin()).isFalse();
      BackfillProgress begun = BackfillProgress.read(root).orElseThrow();
      begun.with(TENANT, clock.unixNanos() - Duration.ofMinutes(11).toNanos()).write(root);
      history.takeAll();
    }
    assertThat(named("traces_spanmetrics_calls", appended())).hasSize(1);
  }
}
