package io.heliograph.bench.data;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireCursor;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Rewrites a request so that its items look new. It shifts timestamps, and changes trace and span
 * IDs. Lengths stay the same, so the bytes are overwritten in place. Relationships, such as the
 * points of one series, are preserved. Immutable.
 *
 * @param key the value to XOR with IDs; 0 leaves them unchanged
 * @param shiftNanos the amount to add to timestamps
 */
public record RequestRewriter(long key, long shiftNanos) {

  /** The fractional part of the golden ratio, whose multiples vary in all bit positions. */
  private static final long KEY_STEP = 0x9E3779B97F4A7C15L;

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int NO_EXEMPLARS = 0;

  /** Gives each pass over the requests unique IDs. The first pass keeps the original IDs. */
  public static RequestRewriter ofPass(int pass, long shiftNanos) {
    return new RequestRewriter(KEY_STEP * pass, shiftNanos);
  }

  /** Rewrites an export request in place. */
  public void apply(Signal signal, byte[] request) {
    WireCursor resources = new WireCursor().reset(request, 0, request.length);
    while (resources.nextField()) {
      WireCursor scopes = fieldsOf(resources);
      while (scopes.nextField()) {
        if (scopes.tag() == OtlpTag.ResourceItems.SCOPE_ITEMS) {
          items(signal, scopes);
        }
      }
    }
  }

  private static WireCursor fieldsOf(WireCursor message) {
    return new WireCursor().reset(message.array(), message.offset(), message.length());
  }

  private void items(Signal signal, WireCursor scope) {
    WireCursor items = fieldsOf(scope);
    while (items.nextField()) {
      if (items.tag() == OtlpTag.ScopeItems.ITEMS) {
        switch (signal) {
          case TRACES -> span(items);
          case LOGS -> logRecord(items);
          case METRICS -> metric(items);
        }
      }
    }
  }

  private void span(WireCursor message) {
    WireCursor fields = fieldsOf(message);
    while (fields.nextField()) {
      switch (fields.tag()) {
        case OtlpTag.Span.TRACE_ID, OtlpTag.Span.SPAN_ID, OtlpTag.Span.PARENT_SPAN_ID -> id(fields);
        case OtlpTag.Span.START_TIME_UNIX_NANO, OtlpTag.Span.END_TIME_UNIX_NANO -> time(fields);
        case OtlpTag.Span.EVENTS -> event(fields);
        case OtlpTag.Span.LINKS -> link(fields);
        default -> {}
      }
    }
  }

  private void event(WireCursor message) {
    WireCursor fields = fieldsOf(message);
    while (fields.nextField()) {
      if (fields.tag() == OtlpTag.Event.TIME_UNIX_NANO) {
        time(fields);
      }
    }
  }

  private void link(WireCursor message) {
    WireCursor fields = fieldsOf(message);
    while (fields.nextField()) {
      if (fields.tag() == OtlpTag.Link.TRACE_ID || fields.tag() == OtlpTag.Link.SPAN_ID) {
        id(fields);
      }
    }
  }

  private void logRecord(WireCursor message) {
    WireCursor fields = fieldsOf(message);
    while (fields.nextField()) {
      switch (fields.tag()) {
        case OtlpTag.LogRecord.TRACE_ID, OtlpTag.LogRecord.SPAN_ID -> id(fields);
        case OtlpTag.LogRecord.TIME_UNIX_NANO, OtlpTag.LogRecord.OBSERVED_TIME_UNIX_NANO ->
            time(fields);
        default -> {}
      }
    }
  }

  private void metric(WireCursor message) {
    WireCursor fields = fieldsOf(message);
    while (fields.nextField()) {
      switch (fields.tag()) {
        case OtlpTag.Metric.GAUGE, OtlpTag.Metric.SUM ->
            points(fields, OtlpTag.NumberPoint.EXEMPLARS);
        case OtlpTag.Metric.HISTOGRAM -> points(fields, OtlpTag.HistogramPoint.EXEMPLARS);
        case OtlpTag.Metric.EXPONENTIAL_HISTOGRAM ->
            points(fields, OtlpTag.ExponentialHistogramPoint.EXEMPLARS);
        case OtlpTag.Metric.SUMMARY -> points(fields, NO_EXEMPLARS);
        default -> {}
      }
    }
  }

  private void points(WireCursor data, int exemplars) {
    WireCursor fields = fieldsOf(data);
    while (fields.nextField()) {
      if (fields.tag() == OtlpTag.MetricData.DATA_POINTS) {
        point(fields, exemplars);
      }
    }
  }

  /** Rewrites a data point. All point types use the same field numbers for timestamps. */
  private void point(WireCursor message, int exemplars) {
    WireCursor fields = fieldsOf(message);
    while (fields.nextField()) {
      int tag = fields.tag();
      if (tag == OtlpTag.NumberPoint.START_TIME_UNIX_NANO
          || tag == OtlpTag.NumberPoint.TIME_UNIX_NANO) {
        time(fields);
      } else if (tag == exemplars) {
        exemplar(fields);
      }
    }
  }

  private void exemplar(WireCursor message) {
    WireCursor fields = fieldsOf(message);
    while (fields.nextField()) {
      switch (fields.tag()) {
        case OtlpTag.Exemplar.TRACE_ID, OtlpTag.Exemplar.SPAN_ID -> id(fields);
        case OtlpTag.Exemplar.TIME_UNIX_NANO -> time(fields);
        default -> {}
      }
    }
  }

  private void id(WireCursor field) {
    byte[] array = field.array();
    for (int at = field.offset(); at + Long.BYTES <= field.end(); at += Long.BYTES) {
      LONG.set(array, at, (long) LONG.get(array, at) ^ key);
    }
  }

  private void time(WireCursor field) {
    long unixNanos = field.fixed64();
    if (unixNanos != 0) {
      LONG.set(field.array(), field.end() - Long.BYTES, unixNanos + shiftNanos);
    }
  }
}
