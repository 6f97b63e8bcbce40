package io.heliograph.bench.cause;

/** Minimizes a loss plus a Gaussian prior by projected gradient descent, deterministically. */
final class Descent {

  private static final int STEPS = 2_000;

  /** Adds the gradient of the loss at some coefficients to an array, and returns the loss. */
  @FunctionalInterface
  interface Loss {
    double at(double[] coefficients, double[] gradient);
  }

  private Descent() {}

  /**
   * @param deviation the standard deviation of each coefficient around its prior
   * @param signs 1 if a coefficient must not be negative, -1 if it must not be positive, else 0
   */
  static double[] minimize(Loss loss, double[] prior, double deviation, int[] signs) {
    Loss total =
        (at, gradient) -> {
          double value = loss.at(at, gradient);
          for (int i = 0; i < at.length; i++) {
            double distance = (at[i] - prior[i]) / deviation;
            value += distance * distance / 2;
            gradient[i] += distance / deviation;
          }
          return value;
        };
    double[] best = prior.clone();
    double rate = 0.01;
    for (int step = 0; step < STEPS && rate > 1e-9; step++) {
      double[] gradient = new double[best.length];
      double value = total.at(best, gradient);
      double[] next = new double[best.length];
      for (int i = 0; i < next.length; i++) {
        double moved = best[i] - rate * gradient[i];
        next[i] = signs[i] * moved < 0 ? 0 : moved;
      }
      boolean isBetter = total.at(next, new double[next.length]) < value;
      best = isBetter ? next : best;
      rate *= isBetter ? 1.2 : 0.5;
    }
    return best;
  }

  static double dot(double[] one, double[] other) {
    double sum = 0;
    for (int i = 0; i < one.length; i++) {
      sum += one[i] * other[i];
    }
    return sum;
  }
}
