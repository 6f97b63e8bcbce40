package io.heliograph.receiver.ingest;

import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Computes the retry delay for a rejected client. The delay grows with the server's load and has
 * jitter, so that clients do not retry together. Thread-safe if its random generator is.
 */
final class RetryDelay {

  private static final long MIN_MILLIS = 1_000;
  private static final long MAX_MILLIS = 30_000;

  private final RandomGenerator random;

  RetryDelay(RandomGenerator random) {
    this.random = random;
  }

  /**
   * @param utilisation the utilisation of the scarce resource, 0 to 1
   */
  Duration forUtilisation(double utilisation) {
    double bounded = Math.clamp(utilisation, 0, 1);
    double middle = MIN_MILLIS + bounded * bounded * (MAX_MILLIS / 2.0 - MIN_MILLIS);
    long jittered = (long) (middle * (0.5 + random.nextDouble()));
    return Duration.ofMillis(Math.clamp(jittered, MIN_MILLIS, MAX_MILLIS));
  }
}
