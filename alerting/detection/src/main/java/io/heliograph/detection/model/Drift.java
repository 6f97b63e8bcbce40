package io.heliograph.detection.model;

import java.util.stream.Stream;

/**
 * How much more a sum usually deviates than chance explains, as a variance relative to the square
 * of the expected value. Traffic that rises would make everything significant without it.
 */
final class Drift {

  private final double initial;
  private double excess;
  private double weight;

  Drift(double initial) {
    this.initial = initial;
  }

  /** One for each of some sums. */
  static Drift[] of(int sums, double initial) {
    return Stream.generate(() -> new Drift(initial)).limit(sums).toArray(Drift[]::new);
  }

  double variance() {
    return weight > 0 ? Math.max(0, excess / weight) : initial;
  }

  /**
   * @param excess square of a deviation without the part that chance explains
   * @param weight square of the expected value
   */
  void learn(double excess, double weight) {
    this.excess = Decay.DAY * this.excess + excess;
    this.weight = Decay.DAY * this.weight + weight;
  }

  void transfer(State state) {
    excess = state.of(excess);
    weight = state.of(weight);
  }
}
