package io.heliograph.analysis.explain.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class NumberCellsTest {

  private static final double[] EXTREMES = {
    0, -0.0, Double.MIN_VALUE, -Double.MIN_VALUE, Double.MAX_VALUE, -Double.MAX_VALUE, 1, -1
  };

  @Test
  void everyNumber_isWithinTheEndsOfItsCell() {
    SplittableRandom random = Seeds.random("NumberCellsTest");
    for (int i = 0; i < 10_000; i++) {
      double number =
          i < EXTREMES.length ? EXTREMES[i] : Double.longBitsToDouble(random.nextLong());
      if (Double.isFinite(number)) {
        long cell = NumberCells.of(number);
        assertThat(number + 0.0).isBetween(NumberCells.begin(cell), NumberCells.begin(cell + 1));
        assertThat(number + 0.0).isNotEqualTo(NumberCells.begin(cell + 1));
      }
    }
  }

  @Test
  void smallIntegers_haveCellsOfTheirOwn() {
    for (int number = -64; number < 64; number++) {
      assertThat(NumberCells.of(number)).isLessThan(NumberCells.of(number + 1));
    }
  }
}
