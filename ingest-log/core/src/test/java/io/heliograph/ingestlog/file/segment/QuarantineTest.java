package io.heliograph.ingestlog.file.segment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QuarantineTest {

  private final FaultFileSystem fs = FaultFileSystem.create();
  private final Path segment = fs.path("/log/segment");
  private final Path kept = fs.path("/log/quarantine");
  private final Quarantine quarantine = new Quarantine(fs.path("/log"), 5);

  @BeforeEach
  void writeSegment() throws IOException {
    DurableFiles.createDirectories(fs.path("/log"));
    DurableFiles.writeAtomically(segment, ByteBuffer.wrap("0123456789".getBytes(UTF_8)));
  }

  @Test
  void corruptBytes_areCopiedOnce_upToTheLimit() {
    quarantine.keep(segment, 7, 1, 4);
    quarantine.keep(segment, 7, 1, 4);
    quarantine.keep(segment, 7, 5, 7);
    quarantine.keep(segment, 7, 8, 9);

    assertThat(kept.resolve("7-1.bytes")).hasContent("123");
    assertThat(kept.resolve("7-5.bytes")).hasContent("56");
    assertThat(Files.exists(kept.resolve("7-8.bytes"))).isFalse();
  }

  @Test
  void frames_thatSeveralReadersMiss_countOnce() {
    quarantine.count(4, 7);
    quarantine.count(4, 7);
    quarantine.count(9, 10);

    assertThat(quarantine.frames()).isEqualTo(4);
  }

  @Test
  void movedSegment_survivesAPowerLoss() throws IOException {
    quarantine.move(segment);

    for (long seed = 0; seed < 8; seed++) {
      assertThat(fs.powerLoss(seed).path("/log/quarantine/segment")).hasContent("0123456789");
    }
  }
}
