package io.heliograph.wire;

/**
 * A view of a message that identifies a span by trace ID and span ID: the span itself, a link, a
 * log record or an exemplar. Except in a span, an ID that is zero or has the wrong length counts as
 * absent.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public abstract class SpanContextView extends AttributedView {

  protected final Slice traceId = new Slice();
  protected final Slice spanId = new Slice();

  protected SpanContextView() {}

  /** Like {@link #begin(byte[], int, int)}, but also clears the IDs. */
  protected final void beginWithIds(byte[] array, int offset, int length) {
    begin(array, offset, length);
    traceId.clear();
    spanId.clear();
  }

  /** The trace ID as sent, which may have any length. */
  public final Slice traceId() {
    return traceId;
  }

  /** Whether the trace ID has 16 bytes and isn't zero. */
  public final boolean hasTraceId() {
    return OtlpId.isTraceId(traceId);
  }

  /** First 8 bytes of the trace ID, big-endian. */
  public final long traceIdHigh() {
    return OtlpId.traceIdHigh(traceId);
  }

  /** Last 8 bytes of the trace ID, big-endian. */
  public final long traceIdLow() {
    return OtlpId.traceIdLow(traceId);
  }

  /** The span ID as sent, which may have any length. */
  public final Slice spanIdBytes() {
    return spanId;
  }

  /** Whether the span ID has 8 bytes and isn't zero. */
  public final boolean hasSpanId() {
    return OtlpId.isSpanId(spanId);
  }

  /** The span ID, big-endian. */
  public final long spanId() {
    return OtlpId.spanId(spanId);
  }
}
