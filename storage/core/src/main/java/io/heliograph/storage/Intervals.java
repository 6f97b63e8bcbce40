package io.heliograph.storage;

import java.time.Duration;
import java.time.Instant;

/** Paces periodic work by a wall clock that may be set back. */
public final class Intervals {

  private Intervals() {}

  /** Whether the interval has passed since a time, or the clock was set back by as much. */
  public static boolean isOver(Instant since, Duration interval, Instant now) {
    return Duration.between(since, now).abs().compareTo(interval) >= 0;
  }
}
