package io.heliograph.analysis.errors.scan;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.analysis.errors.fingerprint.GroupedException;
import io.heliograph.storage.page.ByteHash;
import io.heliograph.storage.page.Bytes;
import java.util.function.Supplier;

/**
 * A recording as it is read from a page.
 *
 * @param stackTrace may be called only on the thread of the page, while the page is open
 */
record ExceptionRow(
    GroupSource source,
    GroupedException exception,
    long unixNanos,
    Context context,
    Supplier<Bytes> stackTrace) {

  /** The span that recorded the exception, or a log record's trace context. Absent IDs are 0. */
  record Context(long traceIdHigh, long traceIdLow, long spanId, boolean isLog) {}

  Sighting sighting() {
    return new Sighting(source, unixNanos, unixNanos, exception.message(), exception.wrapperType());
  }

  Recording recording() {
    byte[] text =
        (source.service() + '\n' + source.fingerprint().simpleType() + '\n' + exception.message())
            .getBytes(UTF_8);
    boolean hasTrace = context.traceIdHigh != 0 || context.traceIdLow != 0;
    Recording.Key key =
        new Recording.Key(
            context.traceIdHigh,
            context.traceIdLow,
            ByteHash.hash(text, 0, text.length, 0),
            hasTrace ? 0 : unixNanos);
    return new Recording(key, unixNanos, context.spanId, !context.isLog, context.isLog, 1);
  }
}
