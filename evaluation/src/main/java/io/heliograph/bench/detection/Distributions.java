package io.heliograph.bench.detection;

import java.util.SplittableRandom;

/** Seeded samples. The algorithms are fixed here, so that a new JDK does not change a fleet. */
final class Distributions {

  private final SplittableRandom random;
  private double spareNormal = Double.NaN;

  Distributions(long seed) {
    random = new SplittableRandom(seed);
  }

  /** From 0 to 1. */
  double uniform() {
    return random.nextDouble();
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  int between(int from, int bound) {
    return random.nextInt(from, bound);
  }

  double oneOf(double... values) {
    return values[below(values.length)];
  }

  /** Standard normal, by Marsaglia's polar method. */
  double normal() {
    if (!Double.isNaN(spareNormal)) {
      double spare = spareNormal;
      spareNormal = Double.NaN;
      return spare;
    }
    while (true) {
      double x = 2 * uniform() - 1;
      double y = 2 * uniform() - 1;
      double square = x * x + y * y;
      if (square < 1 && square != 0) {
        double factor = Math.sqrt(-2 * Math.log(square) / square);
        spareNormal = y * factor;
        return x * factor;
      }
    }
  }

  int poisson(double mean) {
    if (mean > 50) {
      return (int) Math.max(0, Math.round(mean + Math.sqrt(mean) * normal()));
    }
    double limit = Math.exp(-mean);
    int count = 0;
    for (double product = uniform(); product > limit; product *= uniform()) {
      count++;
    }
    return count;
  }

  int binomial(int trials, double probability) {
    if (trials == 0 || probability <= 0) {
      return 0;
    }
    if (probability >= 1) {
      return trials;
    }
    if (trials < 30) {
      int count = 0;
      for (int i = 0; i < trials; i++) {
        count += uniform() < probability ? 1 : 0;
      }
      return count;
    }
    double mean = trials * probability;
    if (mean < 30) {
      return Math.min(trials, poisson(mean));
    }
    return Math.clamp(Math.round(mean + Math.sqrt(mean * (1 - probability)) * normal()), 0, trials);
  }
}
