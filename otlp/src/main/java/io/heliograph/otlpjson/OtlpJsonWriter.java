package io.heliograph.otlpjson;

import io.heliograph.wire.log.LogWalker;
import io.heliograph.wire.metric.MetricWalker;
import io.heliograph.wire.trace.TraceWalker;
import java.nio.charset.StandardCharsets;

/**
 * Turns OTLP protobuf into OTLP JSON: names in lowerCamelCase, trace and span IDs as lower-case
 * hexadecimal, 64-bit integers as strings, enums as numbers, bytes as Base64, NaN and infinities as
 * strings; default values are omitted. Unknown fields are dropped, and bytes that aren't UTF-8
 * become U+FFFD.
 *
 * <p>Each call appends one JSON object to the output. Bytes that aren't protobuf throw {@link
 * io.heliograph.wire.MalformedOtlpException}, and so do values nested deeper than the validator
 * accepts; the output must then be discarded.
 *
 * <p>Confined to one thread.
 */
public final class OtlpJsonWriter {
  private final JsonOutput text = new JsonOutput();
  private final TraceJson traces = new TraceJson(text);
  private final LogJson logs = new LogJson(text);
  private final MetricJson metrics = new MetricJson(text);
  private final TraceWalker traceWalker = new TraceWalker();
  private final LogWalker logWalker = new LogWalker();
  private final MetricWalker metricWalker = new MetricWalker();

  /** Appends a TracesData or ExportTraceServiceRequest. */
  public OtlpJsonWriter traces(byte[] array, int offset, int length) {
    traces.begin();
    traceWalker.walk(array, offset, length, traces);
    traces.end();
    return this;
  }

  /** Appends a single ResourceSpans. */
  public OtlpJsonWriter resourceSpans(byte[] array, int offset, int length) {
    traces.beginSingle();
    traceWalker.walkResource(array, offset, length, traces);
    traces.end();
    return this;
  }

  /** Appends a LogsData or ExportLogsServiceRequest. */
  public OtlpJsonWriter logs(byte[] array, int offset, int length) {
    logs.begin();
    logWalker.walk(array, offset, length, logs);
    logs.end();
    return this;
  }

  /** Appends a MetricsData or ExportMetricsServiceRequest. */
  public OtlpJsonWriter metrics(byte[] array, int offset, int length) {
    metrics.begin();
    metricWalker.walk(array, offset, length, metrics);
    metrics.end();
    return this;
  }

  /** Appends a single ResourceMetrics. */
  public OtlpJsonWriter resourceMetrics(byte[] array, int offset, int length) {
    metrics.beginSingle();
    metricWalker.walkResource(array, offset, length, metrics);
    metrics.end();
    return this;
  }

  /** Appends {@code bytes} unchanged. No comma is inserted after them. */
  public OtlpJsonWriter raw(byte[] bytes) {
    text.raw(bytes);
    return this;
  }

  /** A copy of the output, in UTF-8. */
  public byte[] toByteArray() {
    return text.toByteArray();
  }

  /** {@inheritDoc} The output so far. */
  @Override
  public String toString() {
    return new String(text.array(), 0, text.size(), StandardCharsets.UTF_8);
  }
}
