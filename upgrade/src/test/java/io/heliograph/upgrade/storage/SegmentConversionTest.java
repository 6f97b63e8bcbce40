package io.heliograph.upgrade.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import io.heliograph.ingestlog.file.segment.LogVerifier;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentConversionTest {

  private final List<String> corruption = new ArrayList<>();

  @TempDir Path root;

  /** Four frames, and the closing mark. */
  private static byte[] golden() throws IOException {
    return Resources.toByteArray(Resources.getResource("format/segment/v1.bin"));
  }

  private Path write(byte[] content) throws IOException {
    Path log = Files.createDirectory(root.resolve("ingest-log"));
    return Files.write(log.resolve(SegmentLayout.fileName(1)), content);
  }

  private static byte[] frames(byte[] segment) {
    return Arrays.copyOfRange(segment, SegmentLayout.FRAMES_START, segment.length);
  }

  @Test
  void version_1_keeps_its_frames() throws IOException {
    Path segment = write(golden());
    Steps.run(new SegmentConversion(), root, 1);
    assertThat(LogVerifier.verify(root.resolve("ingest-log"), corruption::add)).isEqualTo(4);
    assertThat(corruption).isEmpty();
    assertThat(frames(Files.readAllBytes(segment))).isEqualTo(frames(golden()));
  }

  @Test
  void corrupt_copy_of_the_header_is_still_reported() throws IOException {
    byte[] content = golden();
    content[20] ^= 1;
    write(content);
    Steps.run(new SegmentConversion(), root, 1);
    assertThat(LogVerifier.verify(root.resolve("ingest-log"), corruption::add)).isEqualTo(4);
    assertThat(corruption).hasSize(1);
  }

  @Test
  void segment_without_a_header_is_left_to_the_log() throws IOException {
    write(Arrays.copyOf(golden(), 40));
    assertThat(new SegmentConversion().find(root)).isEmpty();
  }
}
