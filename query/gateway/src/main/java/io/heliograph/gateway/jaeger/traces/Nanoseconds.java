package io.heliograph.gateway.jaeger.traces;

import com.google.protobuf.Timestamp;
import io.heliograph.api.v1.TimeRange;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** Times and durations as the API has them. Values beyond the range of nanoseconds are clamped. */
public final class Nanoseconds {

  private static final int PER_SECOND = 1_000_000_000;

  private Nanoseconds() {}

  /** Since 1970. */
  public static long of(Instant time) {
    return of(time.getEpochSecond(), time.getNano());
  }

  /** Since 1970; 0 where the message is not set. */
  public static long of(Timestamp time) {
    return of(time.getSeconds(), time.getNanos());
  }

  /** 0 where the message is not set. */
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

  /** A range for the API, whose times begin with 1970 and for which an end of 0 is none. */
  public static TimeRange range(long startUnixNanos, long endUnixNanos) {
    return TimeRange.newBuilder()
        .setStartUnixNano(Math.max(0, startUnixNanos))
        .setEndUnixNano(Math.max(1, endUnixNanos))
        .build();
  }
}
