package io.heliograph.detection.model;

import com.google.common.math.LongMath;

/**
 * How many calls each span stands for. Of a sample of one in twenty every count is a multiple of
 * twenty, and varies as much more. Taken for the variance of calls, that would hide faults in a
 * sample and raise false alerts once it ends.
 */
final class SpanWeight {

  /** Steps with calls whose counts must have a common divisor. */
  private static final int BLOCK_STEPS = 16;

  /**
   * Part of a sample's variance that the counts must have; counts that never vary are not sampled.
   */
  private static final double VARIES = 0.25;

  private long weight = 1;

  /** Of the block at hand. */
  private long divisor;

  private int steps;
  private double sum;
  private double squares;

  double weight() {
    return (double) weight;
  }

  /** A count that doesn't fit ends the sample at once; a new sample is believed after a block. */
  void step(long calls) {
    if (calls == 0) {
      return;
    }
    weight = LongMath.gcd(weight, calls);
    divisor = LongMath.gcd(divisor, calls);
    steps++;
    sum += calls;
    squares += (double) calls * calls;
    if (steps == BLOCK_STEPS) {
      double mean = sum / steps;
      double variance = squares / steps - mean * mean;
      if (variance >= VARIES * divisor * mean) {
        weight = divisor;
      }
      divisor = 0;
      steps = 0;
      sum = 0;
      squares = 0;
    }
  }

  void transfer(State state) {
    weight = state.of(weight);
    divisor = state.of(divisor);
    steps = state.of(steps);
    sum = state.of(sum);
    squares = state.of(squares);
  }
}
