package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.server.config.Settings;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VolumeSettingsTest {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;

  private static VolumeSettings of(Map<String, String> keys, long volumeBytes, long freeBytes) {
    return VolumeSettings.of(
        Settings.resolve(Optional.empty(), Map.of(), keys), volumeBytes, freeBytes);
  }

  @Test
  void defaults_followFromTheVolume() {
    assertThat(of(Map.of(), 320 * MIB, 320 * MIB))
        .isEqualTo(new VolumeSettings(32 * MIB, 2 * MIB, 32 * MIB, 32 * MIB));
    assertThat(of(Map.of(), 20_000 * GIB, 10 * GIB))
        .isEqualTo(new VolumeSettings(100 * GIB, 128 * MIB, GIB, 5 * GIB));
  }

  @Test
  void explicitSize_stays_andTheOtherFitsIt() {
    assertThat(of(Map.of("ingest-log.segment-size", "128MiB"), GIB, GIB).logBytes())
        .isEqualTo(512 * MIB);
    assertThat(of(Map.of("ingest-log.max-size", "64MiB"), 100 * GIB, GIB).segmentBytes())
        .isEqualTo(4 * MIB);
  }
}
