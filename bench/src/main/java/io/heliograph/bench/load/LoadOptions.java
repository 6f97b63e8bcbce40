package io.heliograph.bench.load;

import java.time.Duration;

/**
 * The settings of a load.
 *
 * @param senders the number of concurrent requests
 * @param itemsPerSecond the rate limit; 0 for none
 * @param duration how long to send, repeating the requests if necessary; zero sends each request
 *     once
 */
public record LoadOptions(int senders, double itemsPerSecond, Duration duration) {

  public LoadOptions {
    if (senders < 1) {
      throw new IllegalArgumentException("senders: " + senders + " (expected: >= 1)");
    }
    if (itemsPerSecond < 0) {
      throw new IllegalArgumentException(
          "items per second: " + itemsPerSecond + " (expected: >= 0)");
    }
  }

  /** Sends each request once, at maximum rate. */
  public static LoadOptions once(int senders) {
    return new LoadOptions(senders, 0, Duration.ZERO);
  }

  /** Sends at maximum rate for the given duration. */
  public static LoadOptions during(int senders, Duration duration) {
    return new LoadOptions(senders, 0, duration);
  }
}
