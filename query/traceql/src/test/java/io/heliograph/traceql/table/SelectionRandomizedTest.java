package io.heliograph.traceql.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.testkit.Seeds;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SelectionRandomizedTest {

  private final SplittableRandom random = Seeds.random("SelectionRandomizedTest");

  @Test
  void read_atAnyDensity_returnsTheValuesOfTheRows() {
    for (int oneIn : new int[] {1, 2, 10, 100}) {
      long[] all = random.longs(random.nextInt(3_000, 5_000)).toArray();
      int[] rows = RowSet.all(all.length).where(row -> random.nextInt(oneIn) == 0).toArray();

      assertThat(Selection.read(LongColumn.of(all), rows))
          .isEqualTo(Arrays.stream(rows).mapToLong(row -> all[row]).toArray());
    }
  }
}
