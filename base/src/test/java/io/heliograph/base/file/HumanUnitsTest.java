package io.heliograph.base.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HumanUnitsTest {

  @Test
  void formatsSizesInBinaryUnits() {
    assertThat(HumanUnits.size(1023)).isEqualTo("1023 bytes");
    assertThat(HumanUnits.size(1024)).isEqualTo("1 KiB");
    assertThat(HumanUnits.size(3L << 29)).isEqualTo("1.5 GiB");
    assertThat(HumanUnits.size(Long.MAX_VALUE)).isEqualTo("8 EiB");
  }

  @Test
  void formatsDurations() {
    assertThat(HumanUnits.duration(Duration.ofMillis(250))).isEqualTo("250 ms");
    assertThat(HumanUnits.duration(Duration.ofMillis(22_500))).isEqualTo("22.5 s");
    assertThat(HumanUnits.duration(Duration.ofMinutes(5))).isEqualTo("5 min");
  }
}
