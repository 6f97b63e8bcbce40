package io.heliograph.query.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class SlidingQuantilesRandomizedTest {

  @Test
  void quantiles_are_those_of_the_sorted_latest_values() {
    RandomGenerator random = Seeds.random(getClass().getSimpleName());
    int most = random.nextInt(1, 50);
    SlidingQuantiles values = new SlidingQuantiles(most);
    List<Float> all = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      float value = random.nextInt(-5, 5);
      values.add(value);
      all.add(value);
      List<Float> sorted =
          all.subList(Math.max(0, all.size() - most), all.size()).stream().sorted().toList();
      double part = random.nextDouble();
      assertThat(values.quantile(part))
          .isEqualTo((double) sorted.get((int) (part * sorted.size())));
    }
  }
}
