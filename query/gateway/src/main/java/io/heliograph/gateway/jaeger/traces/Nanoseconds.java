package io.heliograph.gateway.jaeger.traces;

import com.google.protobuf.Timestamp;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.TimeRange;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Converts times and durations to the API's nanoseconds, clamping on overflow. */
public final class Nanoseconds {

  private static final int PER_SECOND = 1_000_000_000;

  private Nanoseconds() {}

  /** Unix nanoseconds. */
  public static long of(Instant time) {
    return of(time.getEpochSecond(), time.getNano());
  }

  /** Unix nanoseconds; 0 for an unset message. */
  public static long of(Timestamp time) {
    return of(time.getSeconds(), time.getNanos());
  }

  /** 0 for an unset message. */
  public static long of(com.google.protobuf.Duration duration) {
    return of(duration.getSeconds(), duration.getNanos());
  }

  private static long of(long seconds, int nanos) {
    return TimeUnit.NANOSECONDS.convert(Duration.ofSeconds(seconds, nanos));
  }

  public static Timestamp timestamp(long unixNanos) {
    return Timestamp.newBuilder()
        .setSeconds(Math.floorDiv(unixNanos, PER_SECOND))
        .setNanos(Math.floorMod(unixNanos, PER_SECOND))
        .build();
  }

  /** Builds an API range. Clamps to 1970, and avoids an end of 0, which would mean unbounded. */
  public static TimeRange range(long startUnixNanos, long endUnixNanos) {
    return TimeRanges.of(Math.max(0, startUnixNanos), Math.max(1, endUnixNanos));
  }
}
