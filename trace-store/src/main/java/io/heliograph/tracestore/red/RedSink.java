package io.heliograph.tracestore.red;

/** Supplies the accumulators to which spans or calls are added. */
@FunctionalInterface
public interface RedSink {

  /** The accumulator of one key. */
  @FunctionalInterface
  interface Series {

    /** Ignores its spans. */
    Series SKIPPED = (_, _, _, _) -> {};

    /** See {@link Red#count(double, boolean, long)}. */
    void count(long startUnixNanos, double weight, boolean isError, long nanos);
  }

  /** Called only for a key that gets a span, but possibly more than once. */
  Series of(RedKey key);
}
