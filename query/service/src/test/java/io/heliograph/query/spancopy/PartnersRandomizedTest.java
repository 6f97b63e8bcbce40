package io.heliograph.query.spancopy;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.shard.Periods;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PartnersRandomizedTest {

  private final Random random = new Random(Seeds.random("PartnersRandomizedTest").nextLong());

  @Test
  void partners_areExactlyTheShardsThatShareAKey() {
    for (int round = 0; round < 50; round++) {
      Periods periods = Periods.of(someShards()).then(1, someShards()).then(2, someShards());
      if (round % 2 == 1) {
        periods = periods.replacing(Set.of(1), 0);
      }
      Set<Integer> sharing = new TreeSet<>();
      for (int key = 0; key < 2_000; key++) {
        List<Integer> homes = periods.homes(random.nextLong());
        if (homes.contains(0)) {
          sharing.addAll(homes);
        }
      }
      sharing.remove(0);

      assertThat(ShardCopySources.partners(periods, 0)).as("%s", periods).isEqualTo(sharing);
    }
  }

  private List<Integer> someShards() {
    List<Integer> shards = new ArrayList<>(List.of(0, 1, 2, 3, 4, 5));
    Collections.shuffle(shards, random);
    return shards.subList(0, 1 + random.nextInt(shards.size()));
  }
}
