package io.heliograph.testkit.otlp;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Generates telemetry for the {@link OrderSystem} that uses all OTLP features, and retains it as
 * ground truth. The same seed and time produce the same telemetry. Confined to one thread.
 */
public final class OtlpTruth {

  /** The number of series per service after the first metrics export. */
  public static final int SERIES_PER_SERVICE = MetricGenerator.SERIES_PER_SERVICE;

  private final TraceGenerator traceGenerator;
  private final LogGenerator logGenerator;
  private final MetricGenerator metricGenerator;
  private final List<SentSpan> spans = new ArrayList<>();
  private final List<SentRecord> records = new ArrayList<>();
  private final List<SentPoint> points = new ArrayList<>();

  /**
   * @param baseUnixNanos the approximate time of all items
   */
  public OtlpTruth(SplittableRandom random, long baseUnixNanos) {
    this.traceGenerator = new TraceGenerator(random.split(), baseUnixNanos);
    this.logGenerator = new LogGenerator(random.split(), baseUnixNanos);
    this.metricGenerator = new MetricGenerator(random.split(), baseUnixNanos);
  }

  /** Generates a request with one trace through all services. */
  public ExportTraceServiceRequest trace() {
    List<ResourceSpans> resources = traceGenerator.next();
    spans.addAll(SentSpan.flat(resources));
    return ExportTraceServiceRequest.newBuilder().addAllResourceSpans(resources).build();
  }

  /** Generates log records for every service. Some refer to spans of earlier traces. */
  public ExportLogsServiceRequest logs(int perService) {
    List<ResourceLogs> resources = logGenerator.next(perService, spans);
    records.addAll(SentRecord.flat(resources));
    return ExportLogsServiceRequest.newBuilder().addAllResourceLogs(resources).build();
  }

  /**
   * Generates one data point per series. Exemplars refer to earlier traces, so at least one trace
   * must exist.
   *
   * @param number the export's sequence number, starting at 1; must increase, because a series'
   *     points need distinct timestamps
   */
  public ExportMetricsServiceRequest metrics(int number) {
    List<ResourceMetrics> resources = metricGenerator.next(number, spans);
    points.addAll(SentPoint.flat(resources));
    return ExportMetricsServiceRequest.newBuilder().addAllResourceMetrics(resources).build();
  }

  /** Returns the counts that a backend must report for all telemetry generated so far. */
  public GeneratedManifest manifest() {
    return GeneratedManifest.of(spans, records, points);
  }

  public List<SentSpan> spans() {
    return spans;
  }

  public List<SentSpan> spans(Predicate<SentSpan> matching) {
    return spans.stream().filter(matching).toList();
  }

  public List<SentSpan> spansOf(ByteString traceId) {
    return spans(sent -> sent.span().getTraceId().equals(traceId));
  }

  public List<LogRecord> records(Predicate<LogRecord> matching) {
    return records.stream().map(SentRecord::record).filter(matching).toList();
  }

  public List<SentPoint> points() {
    return points;
  }

  public List<ByteString> traceIds() {
    return spans.stream().map(sent -> sent.span().getTraceId()).distinct().toList();
  }

  public List<Exemplar> exemplarsOf(ByteString traceId) {
    return points.stream()
        .flatMap(sent -> sent.exemplars().stream())
        .filter(exemplar -> exemplar.getTraceId().equals(traceId))
        .toList();
  }
}
