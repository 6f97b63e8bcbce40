package io.heliograph.demo.simulation;

/** Controls how fast simulated time passes: as fast as possible, or in real time. */
@FunctionalInterface
public interface Pace {
  /**
   * Waits until simulated time may advance to {@code unixNanos}, and returns the new time. The
   * result is later than requested if the simulation has fallen behind and must catch up.
   */
  long reach(long unixNanos);

  /** Returns a pace that never waits. */
  static Pace immediate() {
    return unixNanos -> unixNanos;
  }
}
