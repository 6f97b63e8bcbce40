package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LaneSettingTest {

  private static final long HEAP = 500L << 20;

  private static LaneSetting read(String text, int cores, long heapBytes) {
    return LaneSetting.read(
        Settings.resolve(Optional.empty(), Map.of(), Map.of("ingest-log.lanes", text)),
        cores,
        heapBytes);
  }

  @Test
  void auto_followsCoresAndHeap() {
    List<Integer> one = List.of(1, 1);
    assertThat(read("auto", 2, HEAP).toAnnounce(one, true)).isEmpty();
    assertThat(read("Auto", 6, HEAP).toAnnounce(one, false)).hasValue(3);
    assertThat(read("auto", 32, HEAP).toAnnounce(one, false)).hasValue(4);
    assertThat(read("auto", 32, 16 * HEAP).toAnnounce(one, false)).hasValue(8);
  }

  @Test
  void auto_neverReducesLanes() {
    assertThat(read("auto", 4, HEAP).toAnnounce(List.of(5, 5), true)).isEmpty();
    assertThat(read("auto", 4, HEAP).toAnnounce(List.of(5, 1), true)).isEmpty();
  }

  @Test
  void number_isAppended_unlessTheStoresAreKnownToHaveIt() {
    assertThat(read("2", 2, HEAP).toAnnounce(List.of(5, 5), false)).hasValue(2);
    assertThat(read("2", 2, HEAP).toAnnounce(List.of(2, 1), false)).hasValue(2);
    assertThat(read("2", 2, HEAP).toAnnounce(List.of(2, 2), true)).hasValue(2);
    assertThat(read("2", 2, HEAP).toAnnounce(List.of(2, 2), false)).isEmpty();
  }

  @Test
  void invalidValues_failStartup() {
    for (String text : List.of("0", "65", "many", "2.5", "-1")) {
      assertThatThrownBy(() -> read(text, 2, HEAP))
          .isInstanceOf(ConfigException.class)
          .hasMessage("ingest-log.lanes: " + text + " (expected: auto, or 1 to 64)");
    }
  }
}
