package io.heliograph.analysis.errors.scan;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.analysis.errors.fingerprint.ParsedException;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.Bytes;
import java.util.function.Supplier;

/**
 * A recording as it is read from a page.
 *
 * @param row the row of its span or log record
 * @param lagNanos the time from the start of its span; 0 in a log record
 * @param stackTrace may be called only on the thread of the page, while the page is open
 */
record ExceptionRow(
    int row,
    Origins.Hashed origin,
    ParsedException exception,
    long unixNanos,
    long lagNanos,
    Context context,
    Supplier<Bytes> stackTrace) {

  /** The approximate memory of a row whose exception is unique. */
  static final long BYTES = 512;

  /** The span that recorded the exception, or a log record's trace context. Absent IDs are 0. */
  record Context(
      long traceIdHigh, long traceIdLow, long spanId, boolean isLog, double samplingWeight) {}

  ExceptionRow withStackTrace(Bytes text) {
    return new ExceptionRow(row, origin, exception, unixNanos, lagNanos, context, () -> text);
  }

  /** The ID of its {@link Variant}. */
  long variantId() {
    return ByteHash.hash(exception.hash(), origin.hash()) ^ origin.origin().namespaceHash();
  }

  Variant variant() {
    return new Variant(origin.origin(), exception, unixNanos, unixNanos, lagNanos);
  }

  Recording recording() {
    String service = origin.origin().service();
    byte[] text = (service + '\n' + exception.content()).getBytes(UTF_8);
    boolean hasTrace = context.traceIdHigh != 0 || context.traceIdLow != 0;
    Recording.Key key =
        new Recording.Key(
            context.traceIdHigh,
            context.traceIdLow,
            ByteHash.hash(text, 0, text.length, 0),
            hasTrace ? 0 : unixNanos);
    return new Recording(
        key, unixNanos, context.spanId, !context.isLog, context.isLog, 1, context.samplingWeight);
  }
}
