package io.heliograph.analysis.cause.sample;

/**
 * A span, reduced to the fields that the analysis needs.
 *
 * @param parentId 0 if it has no parent
 * @param durationNanos at least 0
 */
public record SampledSpan(
    long id,
    long parentId,
    long startUnixNanos,
    long durationNanos,
    SpanType type,
    SpanDetail detail) {

  SampledSpan(long id, long parentId, long startUnixNanos, long durationNanos, SpanType type) {
    this(id, parentId, startUnixNanos, durationNanos, type, SpanDetail.NONE);
  }

  SampledSpan with(SpanType other) {
    return new SampledSpan(id, parentId, startUnixNanos, durationNanos, other, detail);
  }

  SampledSpan with(SpanDetail other) {
    return new SampledSpan(id, parentId, startUnixNanos, durationNanos, type, other);
  }

  public long endUnixNanos() {
    return startUnixNanos + durationNanos;
  }
}
