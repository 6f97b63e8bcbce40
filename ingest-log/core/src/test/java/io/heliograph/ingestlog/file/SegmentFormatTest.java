package io.heliograph.ingestlog.file;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.segment.LogVerifier;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Compares the format with the golden files: frames and the closing mark. */
class SegmentFormatTest {

  /** A frame of each kind that a single server writes, every other one with a request ID. */
  private static final String VERSION_2 = "/format/v2/ingest-log-segment.bin";

  private final Path directory = FaultFileSystem.create().path("/log");

  private static byte[] golden(String name) throws IOException {
    try (InputStream stream = SegmentFormatTest.class.getResourceAsStream(name)) {
      return requireNonNull(stream, name).readAllBytes();
    }
  }

  @Test
  void framesWritten_areTheGoldenFile() throws IOException {
    try (FileIngestLog log = TestLogs.open(directory, 7)) {
      for (int i = 0; i < FrameKind.LANES.code(); i++) {
        log.append(TestFrames.frame(TestFrames.SINGLE_SERVER_KINDS + i, 20 * i)).join();
      }
    }
    assertThat(Files.readAllBytes(TestLogs.segments(directory).getFirst()))
        .isEqualTo(golden(VERSION_2));
  }

  @Test
  void goldenFile_ofVersion2_isRead() throws IOException {
    checkRead(golden(VERSION_2), TestFrames.SINGLE_SERVER_KINDS, FrameKind.LANES.code());
  }

  private void checkRead(byte[] golden, long firstId, int frames) throws IOException {
    Files.createDirectory(directory);
    Files.write(directory.resolve(SegmentLayout.fileName(1)), golden);
    List<String> corruption = new ArrayList<>();
    assertThat(LogVerifier.verify(directory, corruption::add)).isEqualTo(frames);
    assertThat(corruption).isEmpty();
    try (FileIngestLog log = TestLogs.open(directory, 8)) {
      LogContents contents = LogContents.read(log, 0);
      assertThat(contents.ids().values())
          .containsExactlyElementsOf(LongStream.range(firstId, firstId + frames).boxed().toList());
      assertThat(contents.ids().keySet())
          .containsExactlyElementsOf(LongStream.range(0, frames).boxed().toList());
      assertThat(contents.gaps()).isEmpty();
      assertThat(log.statistics().tornBytes()).isZero();
    }
  }
}
