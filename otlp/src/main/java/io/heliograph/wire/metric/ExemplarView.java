package io.heliograph.wire.metric;

import io.heliograph.wire.AttributesView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.SpanContextView;

/**
 * A view of an exemplar of a point.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public final class ExemplarView extends SpanContextView {
  private long timeUnixNanos;
  private NumberType valueType = NumberType.NONE;
  private long valueBits;

  /** Points this view at the Exemplar in {@code array[offset, offset + length)}. */
  public ExemplarView wrap(byte[] array, int offset, int length) {
    beginWithIds(array, offset, length);
    timeUnixNanos = 0;
    valueType = NumberType.NONE;
    valueBits = 0;
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case OtlpTag.Exemplar.FILTERED_ATTRIBUTES -> attributes.add(cursor);
        case OtlpTag.Exemplar.TIME_UNIX_NANO -> timeUnixNanos = cursor.fixed64();
        case OtlpTag.Exemplar.AS_DOUBLE -> value(NumberType.DOUBLE);
        case OtlpTag.Exemplar.AS_INT -> value(NumberType.INT);
        case OtlpTag.Exemplar.SPAN_ID -> spanId.wrap(cursor);
        case OtlpTag.Exemplar.TRACE_ID -> traceId.wrap(cursor);
        default -> {}
      }
    }
    return this;
  }

  private void value(NumberType type) {
    valueType = type;
    valueBits = cursor.fixed64();
  }

  /** Unix nanoseconds, unsigned. */
  public long timeUnixNanos() {
    return timeUnixNanos;
  }

  /** Whether the value is a double, an integer or missing. */
  public NumberType valueType() {
    return valueType;
  }

  /** The value, if a DOUBLE. */
  public double doubleValue() {
    assert valueType == NumberType.DOUBLE;
    return Double.longBitsToDouble(valueBits);
  }

  /** The value, if an INT. */
  public long intValue() {
    assert valueType == NumberType.INT;
    return valueBits;
  }

  /** The measurement's attributes that are not among the point's attributes. */
  public AttributesView filteredAttributes() {
    return attributes;
  }
}
