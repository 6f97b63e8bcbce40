package io.heliograph.logql.metric;

/** The lines of a series in one step's range. Confined to one thread. */
interface SlidingWindow {

  /**
   * Adds a line, which is no older than those before.
   *
   * @param behind the first step whose range doesn't have it any more, no less than before
   */
  void add(int behind, long unixNanos, double value);

  /** Forgets the lines that the range of a step doesn't have, nor any later one. */
  void moveTo(int step);

  boolean isEmpty();

  /**
   * The aggregate of the lines; there is at least one.
   *
   * @param endUnixNanos end of the range
   */
  double value(long endUnixNanos);

  /** Memory that it takes by now, roughly. */
  long sizeBytes();
}
