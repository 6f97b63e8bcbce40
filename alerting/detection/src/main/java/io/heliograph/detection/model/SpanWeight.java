package io.heliograph.detection.model;

import com.google.common.math.LongMath;

/**
 * The number of calls that each span represents. With 1-in-20 sampling, a count has 20 times the
 * variance. Mistaking that for the variance of the calls would hide faults during sampling, and
 * raise false alerts when it begins or ends.
 *
 * <p>Span metrics state the weight. Backtests and the history of earlier releases lack it, so it is
 * also inferred from the counts, which are then all multiples of 20.
 */
final class SpanWeight {

  /** The number of non-empty steps whose counts must have a common divisor. */
  private static final int BLOCK_STEPS = 16;

  /**
   * The fraction of the expected sampling variance that counts must show. Constant counts are not
   * sampled.
   */
  private static final double VARIES = 0.25;

  private long weight = 1;

  /** The state of the current block. */
  private long divisor;

  private int steps;
  private double sum;
  private double squares;

  double weight() {
    return (double) weight;
  }

  void step(long calls, double stated) {
    if (calls > 0) {
      infer(calls);
      weight = Math.max(weight, Math.round(stated));
    }
  }

  /** A count that is not a multiple lowers the weight immediately; raising it takes a block. */
  private void infer(long calls) {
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
