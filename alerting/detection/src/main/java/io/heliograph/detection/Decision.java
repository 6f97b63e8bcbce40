package io.heliograph.detection;

/**
 * An outside instruction to a detector. It counts from its time on, so that a replay of steps and
 * decisions gives the same again.
 */
public sealed interface Decision {

  /** From the first step that doesn't begin earlier. */
  long unixSeconds();

  String service();

  /**
   * The evidence needed for an alert, as learned from the service's past.
   *
   * @param limit 1 is usual
   */
  record Limit(long unixSeconds, String service, double limit) implements Decision {
    public Limit {
      requireLimit(limit);
    }
  }

  /**
   * A lower bound of the limit for some time: alerts with less evidence were noise.
   *
   * @param untilUnixSeconds a time that has passed takes an earlier bound back
   */
  record Noise(long unixSeconds, String service, double limit, long untilUnixSeconds)
      implements Decision {
    public Noise {
      requireLimit(limit);
    }
  }

  /** The service's present behaviour is intended, and usual from now on. */
  record Expected(long unixSeconds, String service) implements Decision {}

  private static void requireLimit(double limit) {
    if (!(limit > 0 && limit < Double.POSITIVE_INFINITY)) {
      throw new IllegalArgumentException("limit: " + limit + " (expected: more than 0)");
    }
  }
}
