package io.heliograph.server.warmup;

import java.util.random.RandomGenerator;

/** A range of time with an exclusive end. */
record TimeSlice(long startUnixNanos, long endUnixNanos) {

  long nanos() {
    return endUnixNanos - startUnixNanos;
  }

  /** One of {@code count} parts of equal length. */
  TimeSlice part(int index, int count) {
    long length = nanos() / count;
    return new TimeSlice(startUnixNanos + index * length, startUnixNanos + (index + 1) * length);
  }

  long randomTime(RandomGenerator random) {
    return random.nextLong(startUnixNanos, endUnixNanos);
  }
}
