package io.heliograph.ingestlog.file.excerpt;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.segment.CraftedFrames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ExcerptReaderTest {

  private static final UUID LOG = new UUID(1, 2);
  private static final Set<FrameKind> ALL = Set.of(FrameKind.values());

  /** The size of a crafted frame. */
  private static final int FRAME_BYTES = 72;

  /** An excerpt from offset 3 to 8. */
  private static byte[] excerpt(long firstOffset, byte[]... frames) {
    var header = new ExcerptLayout.Header(LOG, CraftedFrames.MARKER, 3, firstOffset, 8);
    return Bytes.concat(ExcerptLayout.encode(header), Bytes.concat(frames));
  }

  private static byte[] intact() {
    return excerpt(5, CraftedFrames.intact(5), CraftedFrames.intact(6), CraftedFrames.intact(7));
  }

  private static List<Long> offsets(ExcerptReader reader, long fromOffset) {
    List<Long> offsets = new ArrayList<>();
    while (reader.next(fromOffset, ALL)) {
      offsets.add(reader.offset());
    }
    return offsets;
  }

  @Test
  void everyFlippedByte_isReported_andLosesOnlyItsFrame() throws IOException {
    for (int at = 0; at < intact().length; at++) {
      byte[] bytes = intact();
      bytes[at] ^= 1;
      int frame = Math.floorDiv(at - ExcerptLayout.FRAMES_START, FRAME_BYTES);

      try (ExcerptReader reader = TestExcerpts.open(bytes, LOG, 3, 8)) {
        assertThat(offsets(reader, 3))
            .as("byte %s", at)
            .hasSize(frame < 0 ? 3 : 2)
            .doesNotContain(5L + frame);
        assertThat(reader.corruptionPosition())
            .hasValue(frame < 0 ? at : ExcerptLayout.FRAMES_START + frame * FRAME_BYTES);
      }
    }
  }

  @Test
  void firstCorruption_isReported_alsoBeforeTheRequestedOffset() throws IOException {
    byte[] bytes = intact();
    bytes[ExcerptLayout.FRAMES_START + FRAME_BYTES - 1] ^= 1;
    bytes[bytes.length - 1] ^= 1;

    try (ExcerptReader reader = TestExcerpts.open(bytes, LOG, 3, 8)) {
      assertThat(offsets(reader, 6)).containsExactly(6L);
      assertThat(reader.corruptionPosition()).hasValue(ExcerptLayout.FRAMES_START);
    }
    bytes[0] ^= 1;
    try (ExcerptReader reader = TestExcerpts.open(bytes, LOG, 3, 8)) {
      assertThat(offsets(reader, 6)).containsExactly(6L);
      assertThat(reader.corruptionPosition()).hasValue(0);
    }
  }

  @Test
  void file_ofAnotherLogOrRange_orWithoutAHeader_hasNoFrames() throws IOException {
    for (ExcerptReader wrong :
        List.of(
            TestExcerpts.open(intact(), new UUID(1, 3), 3, 8),
            TestExcerpts.open(intact(), LOG, 4, 8),
            TestExcerpts.open(intact(), LOG, 3, 9),
            TestExcerpts.open(excerpt(2, CraftedFrames.intact(5)), LOG, 3, 8),
            TestExcerpts.open(excerpt(8), LOG, 3, 8),
            TestExcerpts.open(Arrays.copyOf(intact(), 63), LOG, 3, 8))) {
      try (wrong) {
        assertThat(offsets(wrong, 0)).isEmpty();
        assertThat(wrong.corruptionPosition()).hasValue(0);
      }
    }
  }

  @Test
  void frame_withCorrectChecksums_thatNoLogWrites_isCorrupt() throws IOException {
    for (byte[] wrong :
        List.of(
            CraftedFrames.intact(4),
            CraftedFrames.intact(8),
            CraftedFrames.frame(6, null, "t", 8, false),
            CraftedFrames.frame(6, FrameKind.LOGS, "..", 8, false),
            CraftedFrames.frame(6, FrameKind.LOGS, "t", 9, false),
            CraftedFrames.frame(6, FrameKind.LOGS, "t", 8, true))) {
      try (ExcerptReader reader =
          TestExcerpts.open(excerpt(5, CraftedFrames.intact(5), wrong), LOG, 3, 8)) {
        assertThat(offsets(reader, 3)).containsExactly(5L);
        assertThat(reader.corruptionPosition()).hasValue(ExcerptLayout.FRAMES_START + FRAME_BYTES);
      }
    }
  }

  @Test
  void frames_ofOtherKinds_haveAnOffsetAndATime_butNoPayload() throws IOException {
    ExcerptBuilder builder = new ExcerptBuilder(LOG, 9, 0, Long.MAX_VALUE);
    LongStream.range(0, 3).forEach(id -> builder.add(id, TestFrames.frame(id), null));

    try (ExcerptReader reader =
        TestExcerpts.open(TestExcerpts.bytesOf(builder.build()), LOG, 0, 3)) {
      assertThat(reader.next(1, Set.of(FrameKind.LOGS))).isTrue();
      assertThat(reader.frame().map(TestFrames::idOf)).hasValue(1L);
      assertThat(reader.next(2, Set.of(FrameKind.LOGS))).isTrue();
      assertThat(reader.frame()).isEmpty();
      assertThat(reader.offset()).isEqualTo(2);
      assertThat(reader.receivedUnixNanos()).isEqualTo(1_002);
    }
  }
}
