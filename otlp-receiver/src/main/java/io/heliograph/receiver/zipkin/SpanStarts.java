package io.heliograph.receiver.zipkin;

import io.heliograph.wire.Slice;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Infers a start time for spans without a timestamp from other spans in the request. It uses the
 * start that the span's other side reports, or else the parent's start, or else the trace's
 * earliest start. If none is known, it uses the receive time.
 *
 * <p>This needs a second pass over the request, which runs only if there is such a span. Confined
 * to one thread.
 */
final class SpanStarts {

  /** Limits memory use; further spans are ignored. No reporter sends this many at once. */
  private static final int SPANS_MAX = 100_000;

  /** The maximum number of ancestors that are searched for a timestamp, to limit the time. */
  private static final int PARENTS_MAX = 50;

  private final ZipkinFormat format;
  private final Slice body;
  private final long receivedUnixNanos;
  private @Nullable Map<Id, Start> starts;

  SpanStarts(ZipkinFormat format, Slice body, long receivedUnixNanos) {
    this.format = format;
    this.body = body;
    this.receivedUnixNanos = receivedUnixNanos;
  }

  /** Identifies a span, or the whole trace if the span ID is 0. */
  private record Id(long traceIdHigh, long traceIdLow, long spanId) {}

  /** When a span began, 0 if that is not known, and its parent. */
  private record Start(long unixNanos, long parentId) {

    /** Returns the earlier of the known starts. */
    Start or(Start other) {
      boolean isOtherFirst =
          other.unixNanos != 0 && (unixNanos == 0 || other.unixNanos < unixNanos);
      return isOtherFirst ? other : this;
    }
  }

  /** The inferred start of a span without a timestamp, in Unix nanoseconds; never 0. */
  long unixNanos(ZipkinSpan span) {
    Map<Id, Start> known = starts;
    if (known == null) {
      known = read();
      starts = known;
    }
    long spanId = span.id;
    for (int i = 0; i <= PARENTS_MAX && spanId != 0; i++) {
      Start start = known.get(new Id(span.traceIdHigh, span.traceIdLow, spanId));
      if (start == null) {
        break;
      }
      if (start.unixNanos != 0) {
        return start.unixNanos;
      }
      spanId = start.parentId;
    }
    Start first = known.get(new Id(span.traceIdHigh, span.traceIdLow, 0));
    return first == null || first.unixNanos == 0 ? receivedUnixNanos : first.unixNanos;
  }

  private Map<Id, Start> read() {
    Map<Id, Start> read = new HashMap<>();
    try {
      SpanList.read(
          format,
          body,
          span -> {
            if (read.size() < SPANS_MAX) {
              Start start = new Start(span.knownStartUnixNanos(), span.parentId);
              read.merge(new Id(span.traceIdHigh, span.traceIdLow, span.id), start, Start::or);
              read.merge(new Id(span.traceIdHigh, span.traceIdLow, 0), start, Start::or);
            }
          });
    } catch (IOException e) {
      // The translation will hit the same error and report it to the client.
      return read;
    }
    return read;
  }
}
