package io.heliograph.objectstore.s3;

import java.time.Duration;

/**
 * Sizes and times of requests. Immutable.
 *
 * @param partBytes a larger object is written in parts, and a writer holds one on the heap; S3
 *     wants 5 MiB at least
 * @param pageKeys of a list; S3 gives 1,000 at most
 * @param timeout of a request with its repetitions, apart from the time for its bytes
 */
public record S3Limits(int partBytes, int pageKeys, Duration timeout) {

  public static final S3Limits DEFAULT = new S3Limits(16 << 20, 1000, Duration.ofSeconds(20));

  /** A connection that is slower is taken for stuck. */
  private static final long BYTES_PER_SECOND_MIN = 64 << 10;

  public S3Limits {
    if (partBytes < 1 || pageKeys < 1 || timeout.toMillis() < 2) {
      throw new IllegalArgumentException(
          "limits: %d, %d, %s (expected: positive)".formatted(partBytes, pageKeys, timeout));
    }
  }

  Duration timeFor(long bytes) {
    return timeout.plusSeconds(bytes / BYTES_PER_SECOND_MIN);
  }

  /** Of a connection that is silent: short enough to leave time for another attempt. */
  int silenceMillis() {
    return Math.toIntExact(timeout.toMillis() / 2);
  }
}
