package io.heliograph.detection.detector;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.Operation;
import org.junit.jupiter.api.Test;

class MonitorsTest {

  @Test
  void deployOf120Pods_leavesNoneUnmonitored() {
    Monitors monitors = new Monitors();
    for (int pod = 0; pod < 240; pod++) {
      var _ = monitors.add(Operation.Role.INSTANCE.of("cart", "pod" + pod), 1, true);
    }

    assertThat(monitors.busyCount(1)).isEqualTo(240);
  }
}
