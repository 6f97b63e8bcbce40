package io.heliograph.demo.telemetry;

import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.otlp.http.logs.OtlpHttpLogRecordExporter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.logs.LogRecordProcessor;
import io.opentelemetry.sdk.logs.ReadWriteLogRecord;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Exports the spans and log records of all services in order, as fast as one OTLP/HTTP endpoint
 * accepts them. One batch is in flight while the next fills; the producer blocks when that batch is
 * full. Metrics are not exported. Compression is off, because it would be the bottleneck.
 *
 * <p>Confined to the simulation's threads.
 */
public final class OrderedDestination implements TelemetryDestination, AutoCloseable {
  private static final int BATCH_SIZE = 4_000;
  private static final long RESPONSE_TIMEOUT_SECONDS = 30;

  private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
  private final SpanExporter spanExporter;
  private final LogRecordExporter logRecordExporter;
  private List<SpanData> spans = new ArrayList<>(BATCH_SIZE);
  private List<LogRecordData> logRecords = new ArrayList<>(BATCH_SIZE);
  private CompletableResultCode inFlight = CompletableResultCode.ofSuccess();
  private long spanCount;
  private boolean isRejected;

  /** Connects when the first batch is sent. */
  public OrderedDestination(URI endpoint) {
    String base = endpoint.toString().replaceFirst("/+$", "");
    this.spanExporter =
        OtlpHttpSpanExporter.builder()
            .setEndpoint(base + "/v1/traces")
            .setExecutorService(requests)
            .build();
    this.logRecordExporter =
        OtlpHttpLogRecordExporter.builder()
            .setEndpoint(base + "/v1/logs")
            .setExecutorService(requests)
            .build();
  }

  /** Returns whether an export has failed. Nothing is sent after a failure. */
  public boolean isRejected() {
    return isRejected;
  }

  /** Returns the number of spans added so far. */
  public long spanCount() {
    return spanCount;
  }

  @Override
  public SpanProcessor spans() {
    return new Spans();
  }

  @Override
  public LogRecordProcessor logRecords() {
    return new LogRecords();
  }

  @Override
  public Optional<MetricReader> metrics() {
    return Optional.empty();
  }

  private void add(SpanData span) {
    spanCount++;
    spans.add(span);
    if (spans.size() == BATCH_SIZE) {
      sendSpans();
    }
  }

  private void add(LogRecordData logRecord) {
    logRecords.add(logRecord);
    if (logRecords.size() == BATCH_SIZE) {
      sendLogRecords();
    }
  }

  private void sendSpans() {
    List<SpanData> batch = spans;
    spans = new ArrayList<>(BATCH_SIZE);
    awaitResponse();
    if (!isRejected && !batch.isEmpty()) {
      inFlight = spanExporter.export(batch);
    }
  }

  private void sendLogRecords() {
    List<LogRecordData> batch = logRecords;
    logRecords = new ArrayList<>(BATCH_SIZE);
    awaitResponse();
    if (!isRejected && !batch.isEmpty()) {
      inFlight = logRecordExporter.export(batch);
    }
  }

  private void awaitResponse() {
    isRejected |= !inFlight.join(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).isSuccess();
  }

  /** Flushes pending data and closes the connection. */
  @Override
  public void close() {
    sendSpans();
    sendLogRecords();
    awaitResponse();
    CompletableResultCode.ofAll(List.of(spanExporter.shutdown(), logRecordExporter.shutdown()))
        .join(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    requests.shutdownNow();
  }

  private final class Spans implements SpanProcessor {
    @Override
    public void onStart(Context parentContext, ReadWriteSpan span) {}

    @Override
    public boolean isStartRequired() {
      return false;
    }

    @Override
    public void onEnd(ReadableSpan span) {
      add(span.toSpanData());
    }

    @Override
    public boolean isEndRequired() {
      return true;
    }
  }

  private final class LogRecords implements LogRecordProcessor {
    @Override
    public void onEmit(Context context, ReadWriteLogRecord logRecord) {
      add(logRecord.toLogRecordData());
    }
  }
}
