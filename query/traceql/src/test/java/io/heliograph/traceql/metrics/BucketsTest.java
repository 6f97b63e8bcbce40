package io.heliograph.traceql.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BucketsTest {

  private final SplittableRandom random = Seeds.random("BucketsTest");

  @Test
  void bucket_hasItsNumbersBetweenItsBounds() {
    for (int i = 0; i < 10_000; i++) {
      double number = Math.scalb(random.nextDouble(1, 2), random.nextInt(-1000, 1000));
      int bucket = Buckets.of(number);

      assertThat(number)
          .isBetween(
              Buckets.within(bucket, 0) * (1 - 1e-12), Buckets.within(bucket, 1) * (1 + 1e-12));
      assertThat(Buckets.of(-number)).isEqualTo(-bucket);
    }
  }

  @Test
  void powersOfTwo_endTheirBuckets() {
    assertThat(Buckets.of(8)).isEqualTo(Buckets.of(7.9)).isLessThan(Buckets.of(8.1));
    assertThat(Buckets.bound(Buckets.doubling(Buckets.of(8)))).isEqualTo(8);
    assertThat(Buckets.bound(Buckets.doubling(Buckets.of(8.1)))).isEqualTo(16);
    assertThat(Buckets.of(Double.MIN_VALUE)).isGreaterThan(Buckets.of(0));
  }
}
