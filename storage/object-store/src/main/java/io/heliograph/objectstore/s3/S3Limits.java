package io.heliograph.objectstore.s3;

import java.time.Duration;

/**
 * Request sizes and timeouts. Immutable.
 *
 * @param partBytes the part size; larger objects use multipart upload, with one part on the heap
 *     per writer; S3 requires at least 5 MiB
 * @param pageKeys the keys per page of a listing; S3 returns at most 1,000
 * @param timeout the timeout of a request including its retries, excluding transfer time
 */
public record S3Limits(int partBytes, int pageKeys, Duration timeout) {

  public static final S3Limits DEFAULT = new S3Limits(16 << 20, 1000, Duration.ofSeconds(20));

  /** A slower connection is considered stuck. */
  private static final long BYTES_PER_SECOND_MIN = 64 << 10;

  public S3Limits {
    if (partBytes < 1 || pageKeys < 1 || timeout.toMillis() < 2) {
      throw new IllegalArgumentException(
          "invalid S3 client limits: part size %d, keys per page %d, timeout %s (expected: positive)"
              .formatted(partBytes, pageKeys, timeout));
    }
  }

  Duration timeFor(long bytes) {
    return timeout.plusSeconds(bytes / BYTES_PER_SECOND_MIN);
  }

  /** The read timeout of a connection, short enough to leave time for another attempt. */
  int silenceMillis() {
    return Math.toIntExact(timeout.toMillis() / 2);
  }
}
