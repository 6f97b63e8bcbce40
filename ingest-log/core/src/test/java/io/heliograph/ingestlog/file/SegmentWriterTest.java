package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.ingestlog.file.segment.SegmentHeader;
import io.heliograph.ingestlog.file.segment.SegmentHeader.Predecessor;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SegmentWriterTest {

  @TempDir Path directory;

  /** The reused file ends before the first mark, between the marks, or after them. */
  @ParameterizedTest
  @ValueSource(ints = {0, 48, 64, 96, 10_000})
  void cutRest_ofAReusedFile_leavesOnlyTheFrames(int oldFrameBytes) throws IOException {
    Path spare =
        Files.write(
            directory.resolve("spare"), new byte[SegmentLayout.FRAMES_START + oldFrameBytes]);
    SegmentHeader header = new SegmentHeader(new UUID(1, 2), 1, 0, 3, Predecessor.NONE);
    try (SegmentWriter writer =
        SegmentWriter.create(directory, header, spare, ByteBuffer.allocateDirect(1 << 16))) {
      writer.publish();
      for (int mark = 0; mark < 2; mark++) {
        writer.addMark(0);
        writer.force();
      }
      writer.truncateAfterLastFrame();
      assertThat(writer.path()).hasSize(writer.position());
    }
  }

  @Test
  void abandonedSegment_isClosedAndDeleted() throws IOException {
    SegmentHeader header = new SegmentHeader(new UUID(1, 2), 1, 0, 3, Predecessor.NONE);
    SegmentWriter writer =
        SegmentWriter.create(directory, header, null, ByteBuffer.allocateDirect(1 << 16));

    writer.abandon();

    assertThatThrownBy(writer::force).isInstanceOf(ClosedChannelException.class);
    assertThat(directory).isEmptyDirectory();
  }
}
