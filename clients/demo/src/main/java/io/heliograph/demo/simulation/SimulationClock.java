package io.heliograph.demo.simulation;

import io.opentelemetry.sdk.common.Clock;

/**
 * A simulation's clock, in Unix nanoseconds. It is monotonic and advances only between events, so
 * measured durations are exact.
 *
 * <p>Thread-safe: written by the running process, read by any thread.
 */
public final class SimulationClock implements Clock {
  private volatile long nowUnixNanos;

  SimulationClock(long startUnixNanos) {
    nowUnixNanos = startUnixNanos;
  }

  @Override
  public long now() {
    return nowUnixNanos;
  }

  @Override
  public long nanoTime() {
    return nowUnixNanos;
  }

  void advanceTo(long unixNanos) {
    nowUnixNanos = Math.max(nowUnixNanos, unixNanos);
  }
}
