package io.heliograph.demo.simulation;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * A log-normal latency distribution with occasional stalls, typical of network calls.
 *
 * <p>Immutable.
 *
 * @param medianNanos the median, excluding stalls
 * @param sigma the standard deviation of the logarithm; 0.3 is steady and 1 is highly variable
 * @param stallChance the probability that a duration is multiplied by about {@code stallFactor}
 */
public record Latency(long medianNanos, double sigma, double stallChance, double stallFactor) {
  private static final double DEFAULT_SIGMA = 0.35;
  private static final double DEFAULT_STALL_CHANCE = 0.004;
  private static final double DEFAULT_STALL_FACTOR = 18;

  public static Latency ofNanos(long medianNanos) {
    return new Latency(medianNanos, DEFAULT_SIGMA, DEFAULT_STALL_CHANCE, DEFAULT_STALL_FACTOR);
  }

  public static Latency ofMicros(long medianMicros) {
    return ofNanos(medianMicros * 1_000);
  }

  public static Latency ofMillis(long medianMillis) {
    return ofNanos(medianMillis * 1_000_000);
  }

  public Latency withSigma(double sigma) {
    return new Latency(medianNanos, sigma, stallChance, stallFactor);
  }

  public Latency withStalls(double chance, double factor) {
    return new Latency(medianNanos, sigma, chance, factor);
  }

  /** Draws a duration of at least 50 ns and at most a minute. */
  public long sampleNanos(RandomGenerator random) {
    double nanos = medianNanos * Math.exp(sigma * random.nextGaussian());
    if (random.nextDouble() < stallChance) {
      nanos *= stallFactor * (0.5 + random.nextDouble());
    }
    return Math.clamp((long) nanos, 50, Duration.ofMinutes(1).toNanos());
  }
}
