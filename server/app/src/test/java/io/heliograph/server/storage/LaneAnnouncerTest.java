package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LaneRule;
import io.heliograph.base.time.ServerClock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LaneAnnouncerTest {

  private final List<LaneRule> written = new ArrayList<>();
  private LaneRule ofStores = LaneRule.ONE;
  private boolean areBehind;

  private LaneAnnouncer announcer(int cores) {
    return new LaneAnnouncer(
        LaneSettingTest.read("auto", cores, 1L << 30),
        written::add,
        new LaneAnnouncer.Inputs(() -> List.of(ofStores), () -> areBehind),
        ServerClock.of(InstantSource.system()));
  }

  @Test
  void backlog_doesNotDelayTheRule_whichIsWrittenOnce() {
    LaneAnnouncer announcer = announcer(8);
    areBehind = true;

    assertThat(announcer.step()).isFalse();
    assertThat(announcer.step()).isFalse();

    assertThat(written).containsExactly(LaneSettingTest.byLoad(4));
  }

  @Test
  void ruleInTheBacklog_isReplaced_onceTheStoresHaveSeenIt() {
    LaneAnnouncer announcer = announcer(2);
    areBehind = true;
    assertThat(announcer.step()).isFalse();

    ofStores = LaneRule.all(8);
    areBehind = false;
    assertThat(announcer.step()).isTrue();
    assertThat(written).containsExactly(LaneSettingTest.byLoad(8));
  }
}
