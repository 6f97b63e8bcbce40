package io.heliograph.ingestlog.file;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.excerpt.Bookmark;
import io.heliograph.ingestlog.file.excerpt.Excerpt;
import io.heliograph.ingestlog.file.excerpt.ExcerptReader;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/**
 * Compares excerpts with the golden file, which has a frame of each kind that a single server
 * writes.
 */
class ExcerptFormatTest {

  private static final String VERSION_1 = "/format/v1/shipped-log.bin";
  private static final int FRAMES = FrameKind.LANES.code();
  private static final long SEED = 7;

  private final FaultFileSystem disk = FaultFileSystem.create();

  private static byte[] golden() throws IOException {
    try (InputStream stream = ExcerptFormatTest.class.getResourceAsStream(VERSION_1)) {
      return requireNonNull(stream, VERSION_1).readAllBytes();
    }
  }

  private ExcerptReader read(byte[] bytes) throws IOException {
    SplittableRandom random = new SplittableRandom(SEED);
    UUID incarnation = new UUID(random.nextLong(), random.nextLong());
    return ExcerptReader.open(Files.write(disk.path("/excerpt"), bytes), incarnation, 0, FRAMES);
  }

  @Test
  void excerpt_inAnyRange_isTheGoldenFile() throws IOException {
    try (FileIngestLog log = TestLogs.open(disk.path("/log"), SEED)) {
      for (int i = 0; i < FRAMES; i++) {
        log.append(TestFrames.frame(TestFrames.SINGLE_SERVER_KINDS + i, 20 * i)).join();
      }
      Excerpt excerpt = (Excerpt) log.excerpts().cut(Bookmark.at(0), Long.MAX_VALUE);
      byte[] golden = golden();
      assertThat(excerpt.sizeBytes()).isEqualTo(golden.length);
      for (int from : new int[] {0, 100, 128, 300}) {
        for (int to : new int[] {from, from + 20, golden.length}) {
          try (InputStream bytes = excerpt.open(from, to - from)) {
            assertThat(bytes.readAllBytes()).isEqualTo(Arrays.copyOfRange(golden, from, to));
          }
        }
      }
    }
  }

  @Test
  void goldenFile_isRead() throws IOException {
    try (ExcerptReader reader = read(golden())) {
      for (int offset = 0; offset < FRAMES; offset++) {
        assertThat(reader.next(offset, EnumSet.allOf(FrameKind.class))).isTrue();
        assertThat(reader.frame().map(TestFrames::idOf))
            .hasValue(TestFrames.SINGLE_SERVER_KINDS + offset);
      }
      assertThat(reader.next(FRAMES, EnumSet.allOf(FrameKind.class))).isFalse();
      assertThat(reader.corruptionPosition()).isEmpty();
    }
  }

  @Test
  void newerVersion_isNotCorruption() throws IOException {
    byte[] bytes = golden();
    bytes[8]++;
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, 12);
    crc.update(bytes, 16, 48);
    ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(12, (int) crc.getValue());

    assertThatThrownBy(() -> read(bytes)).isInstanceOf(UnknownVersionException.class);
  }
}
