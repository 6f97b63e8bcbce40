package io.heliograph.server.storage;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Time that passes {@value #SPEED} times as fast as the machine's, the same for all processes with
 * the same epoch: minutes of a storage go by in a process that lives for a moment. Thread-safe.
 */
final class FastClock implements InstantSource {

  private static final int SPEED = 200;

  private final Instant epoch;
  private volatile @Nullable Instant stopped;

  /**
   * @param epoch when this time and the machine's are the same
   */
  FastClock(Instant epoch) {
    this.epoch = epoch;
  }

  Instant epoch() {
    return epoch;
  }

  @Override
  public Instant instant() {
    Instant standing = stopped;
    return standing != null ? standing : running();
  }

  private Instant running() {
    return epoch.plus(Duration.between(epoch, Instant.now()).multipliedBy(SPEED));
  }

  /** Monotonic as long as the machine's clock is not set back. */
  long nanoTime() {
    return Duration.between(epoch, instant()).toNanos();
  }

  /** Lets time stand still. */
  void stop() {
    stopped = running();
  }

  /** Lets time go on where it would be had it not stood still. */
  void start() {
    stopped = null;
  }
}
