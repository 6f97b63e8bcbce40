package io.heliograph.storage.engine.lane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.base.shard.Period;
import io.heliograph.base.shard.ShardKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaneTest {

  /** The example of docs/format/log-contract.md. Stored data depends on it. */
  @Test
  void traces_of_one_shard_use_all_lanes() {
    Period period = new Period(0, List.of(0, 1, 2, 3));
    int[] lanes = new int[4];
    LongStream.range(0, 16_000)
        .filter(id -> period.home(ShardKeys.ofTrace(1, id)) == 0)
        .forEach(id -> lanes[Lane.indexOf(1, id, lanes.length)]++);

    for (int traces : lanes) {
      assertThat(traces).isCloseTo(1_000, within(120));
    }
  }

  @Test
  void indexOf_neverChanges() {
    assertThat(
            IntStream.of(1, 2, 5, 64)
                .map(count -> Lane.indexOf(0x4bf92f3577b34da6L, 0xa3ce929d0e0e4736L, count)))
        .containsExactly(0, 1, 3, 47);
  }

  /** Some exporters use sequential trace IDs; others fill half of the ID with the time or zeros. */
  @Test
  void indexOf_spreadsKeysThatDifferLittle() {
    for (int shift = 0; shift <= 48; shift += 16) {
      int[] ofHigh = new int[5];
      int[] ofLow = new int[5];
      for (long number = 0; number < 10_000; number++) {
        ofHigh[Lane.indexOf(number << shift, 7, 5)]++;
        ofLow[Lane.indexOf(0, number << shift, 5)]++;
      }
      assertThat(IntStream.concat(IntStream.of(ofHigh), IntStream.of(ofLow)))
          .allSatisfy(keys -> assertThat(keys).isBetween(1_800, 2_200));
    }
  }

  @Test
  void in_findsOnlyLaneDirectories(@TempDir Path tenant) throws IOException {
    Files.createDirectory(new Lane(3, 12).directory(tenant));
    for (String other : List.of("lane-0-of-1", "lane-2-of-2", "lane-01-of-2", "lane-0-of-65")) {
      Files.createDirectory(tenant.resolve(other));
    }

    assertThat(Lane.in(tenant)).containsExactly(Lane.ONLY, new Lane(3, 12));
  }
}
