package io.heliograph.storage.engine.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LaneTest {

  /** The example of docs/format/log-contract.md. Stored data depends on it. */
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
