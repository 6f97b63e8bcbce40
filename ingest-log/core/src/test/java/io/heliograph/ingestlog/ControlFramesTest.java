package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LaneRule;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The frames through which a server instructs the stores. */
class ControlFramesTest {

  private static final RetentionExtension EXTENSION =
      new RetentionExtension(
          Signal.LOGS, "t", Duration.ofNanos(9), List.of(Duration.ofNanos(3), Duration.ofNanos(4)));
  private static final SizeCutoff CUTOFF = new SizeCutoff(Signal.TRACES, "t", 7);

  private static String hex(IngestFrame frame) {
    return HexFormat.of().formatHex(frame.payload(), 0, frame.payloadLength());
  }

  /** Servers of other versions read these bytes. */
  @Test
  void payloads_haveTheirGoldenBytes() {
    assertThat(hex(EXTENSION.frame(0))).isEqualTo("02" + "0174" + "09" + "020304");
    assertThat(hex(CUTOFF.frame(0))).isEqualTo("01" + "0174" + "0700000000000000");
    assertThat(hex(Lanes.frame(4, 0))).isEqualTo("04");
    assertThat(hex(Lanes.frame(4, 100, 0))).isEqualTo("0464");
  }

  @Test
  void message_reachesOnlyTheStoreOfItsSignal() {
    assertThat(RetentionExtension.in(EXTENSION.frame(0), Signal.LOGS)).contains(EXTENSION);
    assertThat(RetentionExtension.in(EXTENSION.frame(0), Signal.TRACES)).isEmpty();
    assertThat(SizeCutoff.in(CUTOFF.frame(0), Signal.TRACES)).contains(CUTOFF);
    assertThat(SizeCutoff.in(CUTOFF.frame(0), Signal.LOGS)).isEmpty();
  }

  @Test
  void message_ofAnotherTypeOrTruncated_deletesNothing() {
    IngestFrame cutoff = CUTOFF.frame(0);

    assertThat(RetentionExtension.in(cutoff, Signal.TRACES)).isEmpty();
    assertThat(SizeCutoff.in(cutoff.withPayload(cutoff.payload(), 0, 10), Signal.TRACES)).isEmpty();
  }

  @Test
  void laneRule_isReadWithAndWithoutTheSizeOfABusyTenant() {
    assertThat(Lanes.rule(Lanes.frame(4, 0))).isEqualTo(LaneRule.all(4));
    assertThat(Lanes.rule(Lanes.frame(4, 100, 0))).isEqualTo(new LaneRule(4, 100));
  }
}
