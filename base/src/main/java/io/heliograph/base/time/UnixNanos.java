package io.heliograph.base.time;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Converts to nanoseconds since the Unix epoch, as used by OTLP, the log and the API. Thread-safe.
 */
public final class UnixNanos {

  private UnixNanos() {}

  /**
   * @throws ArithmeticException if it is more than 292 years from 1970
   */
  public static long of(Instant time) {
    return ChronoUnit.NANOS.between(Instant.EPOCH, time);
  }
}
