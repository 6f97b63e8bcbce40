package io.heliograph.detection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.detection.detector.Detector;
import io.heliograph.testkit.Seeds;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StateRandomizedTest {

  @Test
  void corruptState_isRejected() {
    Detector detector = Detector.create(DetectorSettings.STANDARD);
    new Traffic(1).with("shop", "buy", 5).calling("web", "shop").feed(detector, 100);
    byte[] state = detector.encode();
    SplittableRandom random = Seeds.random("StateRandomizedTest");
    for (int i = 0; i < 2_000; i++) {
      byte[] corrupt =
          random.nextBoolean() ? state.clone() : Arrays.copyOf(state, random.nextInt(state.length));
      if (corrupt.length > 0) {
        corrupt[random.nextInt(corrupt.length)] ^= (byte) (1 << random.nextInt(8));
      }
      assertThatThrownBy(() -> Detector.decode(DetectorSettings.STANDARD, corrupt))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("detector state");
    }
  }
}
