package io.heliograph.storage.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.testkit.Seeds;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StepGridTest {

  private static int expectedStep(StepGrid grid, long time) {
    long step = Math.floorDiv(time - grid.startUnixNanos(), grid.widthNanos());
    return step >= 0 && step < grid.count() ? (int) step : StepGrid.OUTSIDE;
  }

  @Test
  void steps_of_times_and_ranges_agree_with_division() {
    SplittableRandom random = Seeds.random("StepGridTest");
    for (int round = 0; round < 2_000; round++) {
      StepGrid grid =
          new StepGrid(random.nextInt(-9, 9), random.nextInt(1, 6), random.nextInt(0, 5));
      long[] times = random.longs(30, -15, 35).toArray();
      assertThat(grid.stepsOf(LongColumn.of(times)))
          .isEqualTo(Arrays.stream(times).mapToInt(time -> expectedStep(grid, time)).toArray());

      long min = Math.min(times[0], times[1]);
      long max = Math.max(times[0], times[1]);
      int[] steps =
          LongStream.rangeClosed(min, max)
              .mapToInt(time -> expectedStep(grid, time))
              .distinct()
              .toArray();
      assertThat(grid.stepOfAll(min, max))
          .isEqualTo(steps.length == 1 ? steps[0] : StepGrid.SEVERAL);
    }
  }

  @Test
  void extreme_times_do_not_overflow() {
    StepGrid grid = new StepGrid(Long.MIN_VALUE, Long.MAX_VALUE, 2);
    long[] times = {Long.MAX_VALUE - 2, Long.MIN_VALUE, -2, -1, Long.MAX_VALUE};
    assertThat(grid.stepsOf(LongColumn.of(times))).containsExactly(1, 0, 0, 1, StepGrid.OUTSIDE);
    assertThat(new StepGrid(-5, 1, 2).stepOf(Long.MAX_VALUE)).isEqualTo(StepGrid.OUTSIDE);
  }
}
