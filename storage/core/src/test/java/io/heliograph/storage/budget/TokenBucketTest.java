package io.heliograph.storage.budget;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TokenBucketTest {

  private static final Duration BURST = Duration.ofSeconds(2);

  /** The clock may overflow, like the system's. */
  private long nanos = Long.MAX_VALUE - 1_000;

  @Test
  void tryTake_afterALongPause_givesTheBurstAndThenTheRate() {
    TokenBucket bucket = new TokenBucket(3, BURST, () -> nanos);
    nanos += Duration.ofDays(1).toNanos();
    for (int i = 0; i < 6; i++) {
      assertThat(bucket.tryTake(1)).isZero();
    }

    for (int i = 0; i < 1_000; i++) {
      Duration delay = bucket.tryTake(1);
      assertThat(delay.toMillis()).isEqualTo(333);
      nanos += delay.toNanos();
      assertThat(bucket.tryTake(1)).isZero();
    }
  }

  @Test
  void tryTake_ofMoreThanTheBurstBetweenSmallOnes_passesAndIsPaidFor() {
    TokenBucket bucket = new TokenBucket(10, BURST, () -> nanos);
    assertThat(bucket.tryTake(19)).isZero();

    assertThat(bucket.tryTake(100)).isZero();

    assertThat(bucket.tryTake(1)).hasSeconds(10);
    bucket.release(100);
    assertThat(bucket.delay()).isZero();
  }

  @Test
  void tenants_withoutARate_haveABucketEachOrNone() {
    TenantBuckets buckets = new TenantBuckets(Map.of("a", 5, "*", 1), BURST, () -> nanos);

    assertThat(buckets.of("a").orElseThrow().tokensPerSecond()).isEqualTo(5);
    assertThat(buckets.of("b").orElseThrow().tryTake(2)).isZero();
    assertThat(buckets.of("b").orElseThrow().delay()).hasSeconds(1);
    assertThat(buckets.of("c").orElseThrow().delay()).isZero();
    assertThat(new TenantBuckets(Map.of("a", 5), BURST, () -> nanos).of("b")).isEmpty();
  }

  @Test
  void tenants_beyondTheBound_shareABucketAndForgiveNoDebt() {
    TenantBuckets buckets = new TenantBuckets(Map.of("*", 1), BURST, () -> nanos);
    buckets.of("debtor").orElseThrow().tryTake(1_000);
    for (int i = 1; i < TenantBuckets.OTHERS_MAX; i++) {
      buckets.of("t" + i).orElseThrow().tryTake(1);
    }

    assertThat(buckets.of("x").orElseThrow()).isSameAs(buckets.of("y").orElseThrow());
    nanos += BURST.toNanos();
    assertThat(buckets.of("x").orElseThrow()).isNotSameAs(buckets.of("y").orElseThrow());
    assertThat(buckets.of("debtor").orElseThrow().delay()).hasSeconds(997);
  }
}
