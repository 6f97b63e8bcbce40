package io.heliograph.demo.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;

/** A seeded source of random values for telemetry. Confined to one thread. */
public final class RandomValues {

  private final SplittableRandom random;

  public RandomValues(long seed) {
    this.random = new SplittableRandom(seed);
  }

  public int below(int bound) {
    return random.nextInt(bound);
  }

  public double fraction() {
    return random.nextDouble();
  }

  public boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  public <T> T of(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Draws from a log-normal distribution with the given {@code median}. */
  public double logNormal(double median, double sigma) {
    return median * Math.exp(sigma * random.nextGaussian());
  }

  public double exponential(double mean) {
    return mean * random.nextExponential();
  }

  /**
   * Prefers the first values, as in Zipf's law: of 15, the first has a chance of 25 %, and the last
   * of 2 %.
   */
  public <T> T popular(List<T> values) {
    return values.get(Math.min(values.size(), (int) Math.pow(values.size() + 1, fraction())) - 1);
  }

  public <T> List<T> shuffled(List<T> values) {
    List<T> copy = new ArrayList<>(values);
    Collections.shuffle(copy, random);
    return copy;
  }

  public long bits() {
    return random.nextLong();
  }

  /** Hexadecimal digits. */
  public String hex(int digits) {
    return HexFormat.of().toHexDigits(random.nextLong(), digits);
  }
}
