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

  @Test
  void sum_withInfinity_isInfinite() {
    ExactSum sum = new ExactSum();
    sum.add(1);
    sum.add(Double.POSITIVE_INFINITY);

    assertThat(sum.value()).isInfinite();
  }
}
