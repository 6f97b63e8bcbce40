package io.heliograph.storage;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Time as OTLP, the log and the API have it: nanoseconds since 1970. Thread-safe. */
public final class UnixNanos {

  private UnixNanos() {}

  /**
   * @throws ArithmeticException if it is more than 292 years from 1970
   */
  public static long of(Instant time) {
    return ChronoUnit.NANOS.between(Instant.EPOCH, time);
  }
}
