package io.heliograph.tracestore.span;

import java.util.Comparator;

/**
 * Identifies a span. Immutable.
 *
 * @param spanId the span ID, in the numeric form of {@link SpanId}
 */
public record SpanRef(TraceId traceId, long spanId) implements Comparable<SpanRef> {

  private static final Comparator<SpanRef> ORDER =
      Comparator.comparing(SpanRef::traceId).thenComparingLong(SpanRef::spanId);

  @Override
  public int compareTo(SpanRef other) {
    return ORDER.compare(this, other);
  }
}
