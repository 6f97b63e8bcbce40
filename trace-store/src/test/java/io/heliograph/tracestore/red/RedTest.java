package io.heliograph.tracestore.red;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.testkit.Seeds;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RedTest {

  private static Red empty() {
    return new Red(_ -> {});
  }

  @Test
  void sumOfDurations_aboveTheRangeOfALong_doesNotWrap() {
    Red red = empty();
    for (int span = 0; span < 6; span++) {
      red.count(false, 1_800_000_000_000_000_000L);
    }
    assertThat(red.durationNanos()).isEqualTo(Long.MAX_VALUE);
    assertThat(red.durationSeconds()).isCloseTo(6 * 1.8e9, withinPercentage(1e-9));
  }

  @Test
  void weights_countInRatesAndPercentiles_butNotInTheSampleSize() {
    Red red = empty();
    red.count(100, false, 1_000);
    for (int span = 0; span < 3; span++) {
      red.count(4 / 3.0, true, 1_000_000L << span);
    }
    assertThat(red.spanCount()).isEqualTo(104);
    assertThat(red.errorCount()).isEqualTo(4);
    assertThat(red.storedSpanCount()).isEqualTo(4);
    assertThat(red.durations().quantile(0.9)).isCloseTo(1_000, withinPercentage(4.4));
    assertThat(Arrays.stream(red.durations().counts()).sum()).isEqualTo(104);
  }

  @Test
  @Tag("slow")
  void encoding_keepsEveryNumber() {
    SplittableRandom random = Seeds.random("RedTest");
    double[] weights = {1, 1, 7, 8, 4 / 3.0, 0x1p56};
    for (int round = 0; round < 500; round++) {
      Red red = empty();
      for (int span = random.nextInt(30); span > 0; span--) {
        double weight = weights[random.nextInt(weights.length)];
        red.count(weight, random.nextBoolean(), random.nextLong() >> random.nextInt(64));
      }
      ByteOutput out = new ByteOutput(16);
      red.encode(out);
      Red decoded = empty();
      decoded.include(new ByteInput(out.toByteArray()));
      assertThat(decoded)
          .usingRecursiveComparison()
          .ignoringFields("durations.memory")
          .isEqualTo(red);
    }
  }
}
