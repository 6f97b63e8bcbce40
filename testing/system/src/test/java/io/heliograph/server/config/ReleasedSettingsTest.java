package io.heliograph.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.release.ReleasedNames;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Configuration files and environments that were written for a release. */
class ReleasedSettingsTest {

  @Test
  void every_released_setting_keeps_its_type_and_default() throws IOException {
    SortedMap<String, String> settings = new TreeMap<>();
    for (ConfigKey key : ConfigKey.values()) {
      String meaning = "%s, default '%s'".formatted(key.kind(), key.defaultValue());
      settings.put(key.key(), meaning);
      settings.put(key.environmentVariable(), meaning);
    }
    assertThat(ReleasedNames.lost("settings.txt", settings)).isEmpty();
  }
}
