package io.heliograph.storage.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ShortCompareTest {

  @Test
  void ranges_differExactlyIfOneOfTheirBytesDoes() {
    for (int length = 0; length <= 40; length++) {
      for (int padding : new int[] {0, 9}) {
        byte[] left = new byte[3 + length + padding];
        for (int changed = 0; changed < left.length; changed++) {
          byte[] right = Arrays.copyOf(left, left.length);
          right[changed] = (byte) 0x80;

          assertThat(ShortCompare.equals(left, 1, right, 3, length))
              .as("length %s, byte %s", length, changed)
              .isEqualTo(changed < 3 || changed >= 3 + length);
        }
      }
    }
  }
}
