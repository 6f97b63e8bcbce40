package io.heliograph.traceql.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.math.BigDecimal;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ExactSumTest {

  private final SplittableRandom random = Seeds.random("ExactSumTest");

  @Test
  void sum_isTheExactOne_roundedOnce() {
    for (int i = 0; i < 2_000; i++) {
      ExactSum first = new ExactSum();
      ExactSum second = new ExactSum();
      BigDecimal exact = BigDecimal.ZERO;
      for (int n = random.nextInt(20); n > 0; n--) {
        double value = Math.scalb(random.nextDouble(-1, 1), random.nextInt(-200, 200));
        (random.nextBoolean() ? first : second).add(value);
        exact = exact.add(new BigDecimal(value));
      }
      first.add(second);
      assertThat(first.value()).isEqualTo(exact.doubleValue());
    }
  }

  /** Powers of two make sums that lie halfway between two doubles, or just beside that. */
  @Test
  void sum_nearTie_isRoundedCorrectly() {
    for (int i = 0; i < 5_000; i++) {
      ExactSum sum = new ExactSum();
      long integer = random.nextLong() >> random.nextInt(Long.SIZE);
      sum.addInteger(integer);
      BigDecimal exact = BigDecimal.valueOf(integer);
      for (int n = random.nextInt(5); n > 0; n--) {
        double value = Math.scalb(random.nextBoolean() ? 1.0 : -1.0, 53 * random.nextInt(-2, 3));
        sum.add(value);
        exact = exact.add(new BigDecimal(value));
      }
      assertThat(sum.value()).isEqualTo(exact.doubleValue());
    }
  }

  @Test
  void sum_withInfinity_isInfinite() {
    ExactSum sum = new ExactSum();
    sum.add(1);
    sum.add(Double.POSITIVE_INFINITY);

    assertThat(sum.value()).isInfinite();
  }
}
