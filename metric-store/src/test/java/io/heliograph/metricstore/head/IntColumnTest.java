package io.heliograph.metricstore.head;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IntColumnTest {

  @Test
  void snapshots_keepTheirValues_whileTheColumnGrowsAndChanges() {
    SplittableRandom random = Seeds.random("IntColumnTest");
    IntColumn column = new IntColumn();
    int[] values = new int[40_000];
    Map<IntColumn, int[]> expected = new HashMap<>(Map.of(column, values));
    for (int i = 0; i < values.length; i++) {
      assertThat(column.atOrZero(i)).isZero();
      values[i] = i;
      column.set(i, i);
      int changed = random.nextInt(i + 1);
      column.replace(changed, ++values[changed]);
      if (i % 5_000 == 10) {
        expected.put(column.snapshot(), Arrays.copyOf(values, i + 1));
      }
    }

    expected.forEach((each, all) ->
        assertThat(IntStream.range(0, all.length).map(each::at).toArray()).isEqualTo(all));
  }
}
