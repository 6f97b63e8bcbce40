package io.heliograph.tracestore.red;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DurationBucketsTest {

  private final SplittableRandom random = Seeds.random("DurationBucketsTest");

  @Test
  void bucket_ofAnyDuration_isThatOfOtlpScale3() {
    for (int i = 0; i < 100_000; i++) {
      long nanos = 1 + (random.nextLong() >>> (1 + random.nextInt(62)));
      int bucket = DurationBuckets.of(nanos);
      // Doubles cannot distinguish adjacent durations above 2^53.
      double slack = 1e-15 * nanos;
      assertThat((double) nanos)
          .isGreaterThan(Math.pow(2, bucket / 8.0) - slack)
          .isLessThanOrEqualTo(Math.pow(2, (bucket + 1) / 8.0) + slack);
      assertThat(Math.abs(DurationBuckets.nanos(bucket) - nanos))
          .isLessThanOrEqualTo(Math.round(0.044 * nanos));
    }
  }

  @Test
  void bucket_ofPowerOfTwo_endsThere() {
    assertThat(DurationBuckets.of(1)).isEqualTo(DurationBuckets.MIN);
    assertThat(DurationBuckets.of(2)).isEqualTo(7);
    assertThat(DurationBuckets.of(1L << 62)).isEqualTo(62 * 8 - 1);
    assertThat(DurationBuckets.of(Long.MAX_VALUE)).isEqualTo(62 * 8 + 7);
  }
}
