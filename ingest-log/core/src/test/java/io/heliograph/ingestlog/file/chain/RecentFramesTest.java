package io.heliograph.ingestlog.file.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.file.chain.RecentFrames.Entry;
import io.heliograph.ingestlog.file.segment.FrameHeader;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentFramesTest {

  private static final Set<FrameKind> LOGS = Set.of(FrameKind.LOGS);

  private final RecentFrames recent = new RecentFrames(100);

  private static Entry entry(long offset, int length) {
    return new Entry(
        new FrameHeader(offset, 0, 0, 0, length, length, 1, FrameKind.LOGS, "t", null, false),
        0,
        new IngestFrame(Signal.LOGS, "t", 0, 1, new byte[length], 0, length));
  }

  private boolean takesPayload(long offset) {
    Entry entry = recent.take(offset, LOGS);
    return entry != null && entry.frame() != null;
  }

  @Test
  void payload_isReturnedOnceToEachOfItsReaders() {
    recent.add(entry(7, 10), 2);

    assertThat(recent.take(7, Set.of(FrameKind.TRACES))).isNotNull();
    assertThat(takesPayload(7)).isTrue();
    assertThat(takesPayload(7)).isTrue();
    assertThat(takesPayload(7)).isFalse();
    assertThat(recent.take(7, Set.of(FrameKind.TRACES))).as("the header stays").isNotNull();
  }

  @Test
  void frame_isNotReturnedForAnotherOffsetOfItsSlot() {
    recent.add(entry(1, 10), 1);

    assertThat(recent.take(1 + RecentFrames.SLOTS, LOGS)).isNull();
  }

  @Test
  void stalledReader_leavesTheNewestPayloadsForTheOthers() {
    int count = 3 * RecentFrames.SLOTS;
    LongStream.range(0, count).forEach(offset -> recent.add(entry(offset, 30), 2));

    assertThat(LongStream.range(0, count).filter(this::takesPayload))
        .containsExactly(count - 3L, count - 2L, count - 1L);
  }

  @Test
  void payloadAboveTheLimit_evictsNoOther() {
    recent.add(entry(0, 10), 1);
    recent.add(entry(1, 101), 1);

    assertThat(takesPayload(0)).isTrue();
    assertThat(takesPayload(1)).isFalse();
  }
}
