package io.heliograph.metricstore.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartSorterRandomizedTest {

  /** Few distinct bytes make parts equal, or prefixes of each other. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 50, 5000})
  void order_isThatOfUnsignedBytes(int count) {
    SplittableRandom random = new SplittableRandom(count);
    byte[][] parts = new byte[count][];
    for (int i = 0; i < count; i++) {
      parts[i] = new byte[random.nextInt(20)];
      for (int at = 0; at < parts[i].length; at += 1 + random.nextInt(8)) {
        parts[i][at] = (byte) random.nextInt(-1, 2);
      }
    }
    int[] ordinals = IntStream.range(0, count).toArray();

    PartSorter.sort(ordinals, ordinal -> parts[ordinal]);

    assertThat(Arrays.stream(ordinals).mapToObj(ordinal -> parts[ordinal]).toArray())
        .isEqualTo(Arrays.stream(parts).sorted(Arrays::compareUnsigned).toArray());
  }
}
