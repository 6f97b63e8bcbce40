package io.heliograph.wire.validation;

import io.heliograph.wire.RequestWalker;
import io.heliograph.wire.log.LogRecordDecoder;
import io.heliograph.wire.log.LogVisitor;
import io.heliograph.wire.metric.MetricVisitor;
import io.heliograph.wire.metric.PointDecoder;
import io.heliograph.wire.metric.PointWalker;
import io.heliograph.wire.trace.SpanDecoder;
import io.heliograph.wire.trace.TraceVisitor;

/**
 * Decides which spans, log records and data points of a request are valid, and passes these to a
 * visitor.
 *
 * <p>Each item is checked in full depth, and either accepted unchanged or rejected for the first
 * {@link Rejection} found. An invalid resource, scope or metric rejects all its items and is not
 * passed to the visitor. A trace or span ID that is zero or has the wrong length does not reject
 * its item if it is in a log record, an exemplar or a link (where a missing ID counts too). It is
 * only counted in {@link Validation#lostIds}. The item is unchanged, and the views' {@code
 * hasTraceId} and {@code hasSpanId} return false.
 *
 * <p>Malformed protobuf anywhere in the request causes a {@link
 * io.heliograph.wire.MalformedOtlpException}, so validate without a visitor before storing
 * anything.
 *
 * <p>The result depends only on the bytes. Reusable, but not reentrant. Confined to one thread.
 */
public final class ItemValidator {
  /**
   * The maximum nesting depth of an AnyValue; an attribute's value or a body itself has depth 1.
   */
  public static final int VALUE_DEPTH_MAX = 32;

  /**
   * The maximum number of elements in a repeated field of an item, resource, scope or metric, and
   * in an array or map. By default, SDKs stop at 128 attributes, events and links and at 160
   * buckets.
   */
  public static final int ELEMENTS_MAX = 1 << 16;

  /**
   * The minimum scale of an exponential histogram, at which one bucket holds all doubles above 1.
   */
  public static final int SCALE_MIN = -10;

  /**
   * The maximum scale of an exponential histogram. Higher scales overflow a 32-bit bucket index.
   */
  public static final int SCALE_MAX = 20;

  private final Validation result = new Validation();
  private final RequestWalker walker = new RequestWalker();
  private final ItemValidation spans = new ItemValidation(result, "span", new SpanCheck());
  private final ItemValidation logRecords =
      new ItemValidation(result, "log record", new LogRecordCheck());
  private final PointValidation points = new PointValidation(result);
  private final PointWalker pointWalker = new PointWalker(points);
  private final SpanDecoder spanDecoder = new SpanDecoder();
  private final LogRecordDecoder logRecordDecoder = new LogRecordDecoder();
  private final PointDecoder pointDecoder = new PointDecoder();

  /**
   * Sets whether subsequent requests are known to contain only valid items, because they were
   * validated before. Their items are then counted and visited without checks. A resource, scope or
   * metric without items is skipped, because it is not known to be valid.
   */
  public ItemValidator trusting(boolean isKnownValid) {
    spans.trust(isKnownValid);
    logRecords.trust(isKnownValid);
    points.trust(isKnownValid);
    return this;
  }

  /** Counts the valid spans of a TracesData or ExportTraceServiceRequest. */
  public Validation traces(byte[] array, int offset, int length) {
    walker.walk(array, offset, length, spans.start(NoOpVisitor.INSTANCE));
    return result;
  }

  /** Passes the valid spans of a TracesData or ExportTraceServiceRequest to {@code visitor}. */
  public Validation traces(byte[] array, int offset, int length, TraceVisitor visitor) {
    walker.walk(array, offset, length, spans.start(spanDecoder.into(visitor)));
    return result;
  }

  /** Counts the valid log records of a LogsData or ExportLogsServiceRequest. */
  public Validation logs(byte[] array, int offset, int length) {
    walker.walk(array, offset, length, logRecords.start(NoOpVisitor.INSTANCE));
    return result;
  }

  /** Passes the valid log records of a LogsData or ExportLogsServiceRequest to {@code visitor}. */
  public Validation logs(byte[] array, int offset, int length, LogVisitor visitor) {
    walker.walk(array, offset, length, logRecords.start(logRecordDecoder.into(visitor)));
    return result;
  }

  /** Counts the valid points of a MetricsData or ExportMetricsServiceRequest. */
  public Validation metrics(byte[] array, int offset, int length) {
    points.start(NoOpVisitor.INSTANCE);
    walker.walk(array, offset, length, pointWalker);
    return result;
  }

  /** Passes the valid points of a MetricsData or ExportMetricsServiceRequest to {@code visitor}. */
  public Validation metrics(byte[] array, int offset, int length, MetricVisitor visitor) {
    points.start(pointDecoder.into(visitor));
    walker.walk(array, offset, length, pointWalker);
    return result;
  }
}
