package io.heliograph.metricstore.series;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import io.heliograph.testkit.Seeds;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PartHashTest {

  /** Releases derived series IDs from Guava's hash. */
  @Test
  void hash_ofEveryLength_equalsGuavas() {
    SplittableRandom random = Seeds.random("PartHashTest");
    for (int length = 0; length < 200; length++) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      ByteBuffer expected =
          ByteBuffer.wrap(Hashing.murmur3_128().hashBytes(bytes).asBytes())
              .order(ByteOrder.LITTLE_ENDIAN);

      assertThat(SeriesParts.hash(bytes)).containsExactly(expected.getLong(), expected.getLong());
    }
  }
}
