package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.log.LaneRule;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LaneSettingTest {

  private static final long HEAP = 990L << 20;

  static LaneSetting read(String text, int cores, long heapBytes) {
    return LaneSetting.read(
        Settings.resolve(Optional.empty(), Map.of(), Map.of("ingest-log.lanes", text)),
        new ProcessBudget(heapBytes, cores));
  }

  static LaneRule byLoad(int count) {
    return new LaneRule(count, 256 << 20);
  }

  private static List<LaneRule> stores(int traces, int logs) {
    return List.of(byLoad(traces), byLoad(logs));
  }

  @Test
  void auto_followsCoresAndHeap() {
    List<LaneRule> one = stores(1, 1);
    assertThat(read("auto", 2, HEAP).toAnnounce(one, true)).isEmpty();
    assertThat(read("Auto", 6, HEAP).toAnnounce(one, false)).hasValue(byLoad(3));
    assertThat(read("auto", 32, HEAP).toAnnounce(one, false)).hasValue(byLoad(4));
    assertThat(read("auto", 32, 16 * HEAP).toAnnounce(one, false)).hasValue(byLoad(8));
  }

  @Test
  void auto_neverReducesLanes() {
    assertThat(read("auto", 4, HEAP).toAnnounce(stores(5, 5), true)).isEmpty();
    assertThat(read("auto", 4, HEAP).toAnnounce(stores(5, 1), true)).isEmpty();
  }

  @Test
  void auto_keepsTheNumberOfAnOlderRelease_butGivesItOnlyToBusyTenants() {
    List<LaneRule> old = List.of(LaneRule.all(8), LaneRule.all(8));
    assertThat(read("auto", 2, HEAP).toAnnounce(old, false)).hasValue(byLoad(8));
  }

  @Test
  void number_isAppended_unlessTheStoresAreKnownToHaveIt() {
    assertThat(read("2", 2, HEAP).toAnnounce(stores(5, 5), false)).hasValue(byLoad(2));
    assertThat(read("2", 2, HEAP).toAnnounce(stores(2, 1), false)).hasValue(byLoad(2));
    assertThat(read("2", 2, HEAP).toAnnounce(stores(2, 2), true)).hasValue(byLoad(2));
    assertThat(read("2", 2, HEAP).toAnnounce(stores(2, 2), false)).isEmpty();
  }

  @Test
  void workers_fitTheHeap_whateverTheNumber() {
    assertThat(read("64", 64, HEAP).workers()).isEqualTo(8);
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
