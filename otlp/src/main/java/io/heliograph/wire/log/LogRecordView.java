package io.heliograph.wire.log;

import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.SpanContextView;
import io.heliograph.wire.WrongTimeUnit;

/**
 * A view of a LogRecord.
 *
 * <p>Times are Unix nanoseconds, unsigned; fields that were not sent are 0 or absent. Mutable and
 * reused. Confined to one thread.
 */
public final class LogRecordView extends SpanContextView {
  private final Slice severityText = new Slice();
  private final Slice bodyMessage = new Slice();
  private final AnyValueView body = new AnyValueView();
  private final Slice eventName = new Slice();
  private long timeUnixNanos;
  private long observedTimeUnixNanos;
  private int severityNumber;
  private int flags;

  /** Points this view at the LogRecord in {@code array[offset, offset + length)}. */
  public LogRecordView wrap(byte[] array, int offset, int length) {
    clear(array, offset, length);
    readUsualStart();
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case OtlpTag.LogRecord.TIME_UNIX_NANO -> timeUnixNanos = cursor.fixed64();
        case OtlpTag.LogRecord.OBSERVED_TIME_UNIX_NANO -> observedTimeUnixNanos = cursor.fixed64();
        case OtlpTag.LogRecord.SEVERITY_NUMBER -> severityNumber = (int) cursor.varint();
        case OtlpTag.LogRecord.SEVERITY_TEXT -> severityText.wrap(cursor);
        case OtlpTag.LogRecord.BODY -> bodyMessage.merge(cursor);
        case OtlpTag.LogRecord.ATTRIBUTES -> attributes.add(cursor);
        case OtlpTag.LogRecord.DROPPED_ATTRIBUTES_COUNT -> droppedAttributesCount = cursor.uint32();
        case OtlpTag.LogRecord.FLAGS -> flags = cursor.fixed32();
        case OtlpTag.LogRecord.TRACE_ID -> traceId.wrap(cursor);
        case OtlpTag.LogRecord.SPAN_ID -> spanId.wrap(cursor);
        case OtlpTag.LogRecord.EVENT_NAME -> eventName.wrap(cursor);
        default -> {}
      }
    }
    body.wrap(bodyMessage);
    return this;
  }

  /** A fast path for fields in the order of their numbers. The loop reads whatever is left. */
  private void readUsualStart() {
    if (cursor.nextFixed64(OtlpTag.LogRecord.TIME_UNIX_NANO)) {
      timeUnixNanos = cursor.fixed64();
    }
    if (cursor.nextSmallVarint(OtlpTag.LogRecord.SEVERITY_NUMBER)) {
      severityNumber = (int) cursor.varint();
    }
    if (cursor.nextShort(OtlpTag.LogRecord.SEVERITY_TEXT)) {
      severityText.wrap(cursor);
    }
    if (cursor.nextShort(OtlpTag.LogRecord.BODY)) {
      bodyMessage.wrap(cursor);
    }
    if (cursor.nextShort(OtlpTag.LogRecord.ATTRIBUTES)) {
      attributes.add(cursor);
    }
  }

  private void clear(byte[] array, int offset, int length) {
    beginWithIds(array, offset, length);
    severityText.clear();
    bodyMessage.clear();
    eventName.clear();
    timeUnixNanos = 0;
    observedTimeUnixNanos = 0;
    severityNumber = 0;
    flags = 0;
  }

  /** When the event occurred; 0 if unknown. */
  public long timeUnixNanos() {
    return timeUnixNanos;
  }

  /** When the collection system observed the event; 0 if unknown. */
  public long observedTimeUnixNanos() {
    return observedTimeUnixNanos;
  }

  /**
   * The first of the record's time and its observed time that is present and has no {@linkplain
   * WrongTimeUnit wrong unit}, or else the receive time. Unsigned.
   */
  public long eventUnixNanos(long receivedUnixNanos) {
    if (isUsable(timeUnixNanos, receivedUnixNanos)) {
      return timeUnixNanos;
    }
    return isUsable(observedTimeUnixNanos, receivedUnixNanos)
        ? observedTimeUnixNanos
        : receivedUnixNanos;
  }

  private static boolean isUsable(long timestamp, long receivedUnixNanos) {
    return timestamp != 0 && WrongTimeUnit.of(timestamp, receivedUnixNanos) == null;
  }

  /** The SeverityNumber: 0 unspecified, 1 to 24, or one that OTLP 1.12 doesn't know. */
  public int severityNumber() {
    return severityNumber;
  }

  /** The severity as the source names it. */
  public Slice severityText() {
    return severityText;
  }

  /** The AnyValue message of the body; absent if not sent. */
  public Slice bodyMessage() {
    return bodyMessage;
  }

  /** The body; EMPTY if not sent. */
  public AnyValueView body() {
    return body;
  }

  /** W3C trace flags in bits 0 to 7. */
  public int flags() {
    return flags;
  }

  /** The event name, which identifies the record as an event of a certain type. */
  public Slice eventName() {
    return eventName;
  }
}
