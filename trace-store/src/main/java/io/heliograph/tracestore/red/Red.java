package io.heliograph.tracestore.red;

import java.util.function.LongConsumer;

/**
 * RED metrics of a set of spans: span count, error count and durations. Negative durations count as
 * 0. Confined to one thread while it is being updated.
 */
public final class Red {

  /** Memory use in bytes, excluding the buckets. */
  private static final long BYTES = 128;

  private final DurationHistogram durations;
  private long spanCount;
  private long errorCount;
  private long durationNanos;

  /**
   * @param memory called with the number of bytes before each allocation
   */
  public Red(LongConsumer memory) {
    memory.accept(BYTES);
    this.durations = new DurationHistogram(memory);
  }

  public long spanCount() {
    return spanCount;
  }

  public long errorCount() {
    return errorCount;
  }

  /** Sum of the durations. */
  public long durationNanos() {
    return durationNanos;
  }

  public DurationHistogram durations() {
    return durations;
  }

  /** Counts a span. */
  public void count(boolean isError, long nanos) {
    include(1, isError ? 1 : 0, Math.max(0, nanos));
    if (nanos > 0) {
      durations.include(DurationBuckets.of(nanos), 1);
    } else {
      durations.includeZeros(1);
    }
  }

  /** Adds to the totals only. The caller adds the buckets with the methods below. */
  public void include(long spans, long errors, long nanos) {
    spanCount += spans;
    errorCount += errors;
    durationNanos += nanos;
  }

  public void includeBucket(int bucket, long spans) {
    durations.include(bucket, spans);
  }

  public void includeZeros(long spans) {
    durations.includeZeros(spans);
  }

  public void include(Red other) {
    include(other.spanCount, other.errorCount, other.durationNanos);
    durations.include(other.durations);
  }
}
