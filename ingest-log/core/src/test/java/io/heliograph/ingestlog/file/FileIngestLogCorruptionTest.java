package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.segment.CraftedFrames;
import io.heliograph.ingestlog.file.segment.FrameLayout;
import io.heliograph.ingestlog.file.segment.Quarantine;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class FileIngestLogCorruptionTest {

  private static final int FRAMES = 6;
  private static final long FIRST = TestFrames.ALL_KINDS;

  private final SplittableRandom random = Seeds.random("FileIngestLogCorruptionTest");
  private final FaultFileSystem fs = FaultFileSystem.create();
  private final Path directory = fs.path("/log");

  /** Small frames of all kinds: random and compressible, several tenants. */
  private static void appendAll(FileIngestLog log) {
    for (int id = 0; id < FRAMES; id++) {
      // The last one is stored compressed.
      int length = id == FRAMES - 1 ? 4_501 : 8 + 60 * id;
      log.append(TestFrames.frame(FIRST + id, length)).join();
    }
  }

  private FaultFileSystem closedLog() {
    try (FileIngestLog log = TestLogs.open(directory)) {
      appendAll(log);
    }
    return fs;
  }

  private static Path onlySegment(FaultFileSystem of) {
    return TestLogs.segments(of.path("/log")).getFirst();
  }

  private static void flipAndCheck(FaultFileSystem original, long bit) {
    FaultFileSystem corrupt = original.processKill();
    corrupt.flipBit(onlySegment(corrupt), bit);
    try (FileIngestLog log = TestLogs.open(corrupt.path("/log"), 2)) {
      LogContents contents = LogContents.read(log, 0);
      long missing = contents.gaps().stream().mapToLong(g -> g.toOffset() - g.fromOffset()).sum();
      assertThat(missing).as("bit %s", bit).isLessThanOrEqualTo(1);
      assertThat(contents.ids()).as("bit %s", bit).hasSize(FRAMES - (int) missing);
      assertThat(log.statistics().corruptFrames()).isEqualTo(missing);
      assertThat(contents.gaps()).allMatch(gap -> gap.reason() == GapReason.CORRUPT);
      contents
          .gaps()
          .forEach(gap -> {
            assertThat(contents.ids()).doesNotContainKey(gap.fromOffset());
            assertThat(gap.afterUnixNanos()).isEqualTo(receivedAt(gap.fromOffset() - 1, 0));
            assertThat(gap.beforeUnixNanos())
                .isEqualTo(receivedAt(gap.fromOffset() + 1, Long.MAX_VALUE));
          });
      assertThat(Files.exists(log(corrupt).resolve(Quarantine.DIRECTORY)))
          .as("bit %s", bit)
          .isEqualTo(missing > 0);
      assertThat(log.endOffset(0)).isEqualTo(FRAMES);
    }
  }

  /** When the frame at an offset was received, if there is one. */
  private static long receivedAt(long offset, long otherwise) {
    return offset < 0 || offset >= FRAMES
        ? otherwise
        : TestFrames.frame(FIRST + offset).receivedUnixNanos();
  }

  private static Path log(FaultFileSystem of) {
    return of.path("/log");
  }

  @Test
  void aBit_ofEveryByteOfTheFrames_flipped_losesAtMostItsFrameAndReportsIt() throws IOException {
    FaultFileSystem closed = closedLog();
    long mark = FrameLayout.headerBytes(0, false);
    long end = Files.size(onlySegment(closed)) - mark;
    for (long at = SegmentLayout.FRAMES_START; at < end; at++) {
      flipAndCheck(closed, at * 8 + random.nextInt(8));
    }
  }

  @Test
  void frames_afterTheLastOfASignal_areNotReadForIt() {
    try (FileIngestLog log = TestLogs.open(directory)) {
      log.append(TestFrames.frame(0)).join();
      long secondStart = log.statistics().bytes();
      log.append(TestFrames.frame(1)).join();
      fs.flipBit(onlySegment(fs), secondStart * 8);
      assertThat(LogContents.read(log, 0).gaps()).hasSize(1);
      LogContents ofFirst = LogContents.read(log, 0, Set.of(TestFrames.frame(0).kind()));
      assertThat(ofFirst.ids()).hasSize(1);
      assertThat(ofFirst.gaps()).isEmpty();
    }
  }

  @Test
  void everyBit_ofTheFirstHeader_flipped_losesNothing() {
    FaultFileSystem closed = closedLog();
    for (long bit = 0; bit < 80 * 8; bit++) {
      FaultFileSystem corrupt = closed.processKill();
      corrupt.flipBit(onlySegment(corrupt), bit);
      try (FileIngestLog log = TestLogs.open(log(corrupt), 2)) {
        assertThat(LogContents.read(log, 0).ids()).hasSize(FRAMES);
      }
    }
  }

  @Test
  void everyBit_ofASealedSegment_flipped_isFoundByTheReader() throws IOException {
    closedLog();
    TestLogs.open(directory, 2).close();
    Path sealed = onlySegment(fs);
    long end = Files.size(sealed);
    for (long bit = SegmentLayout.FRAMES_START * 8L; bit < end * 8; bit += 7) {
      flipAndCheck(fs, bit);
    }
  }

  @Test
  void tail_tornAtEveryByte_isDiscardedAndCounted() throws IOException {
    try (FileIngestLog log = TestLogs.open(directory)) {
      appendAll(log);
      long lastStart = log.statistics().bytes();
      log.append(TestFrames.frame(FRAMES, 500)).join();
      long end = log.statistics().bytes();
      FaultFileSystem killed = fs.processKill();
      for (long size = lastStart; size < end; size++) {
        FaultFileSystem torn = killed.processKill();
        try (FileChannel channel = FileChannel.open(onlySegment(torn), StandardOpenOption.WRITE)) {
          channel.truncate(size);
        }
        try (FileIngestLog recovered = TestLogs.open(log(torn), 2)) {
          LogContents contents = LogContents.read(recovered, 0);
          assertThat(contents.ids()).hasSize(FRAMES);
          assertThat(contents.gaps()).isEmpty();
          assertThat(recovered.statistics().tornBytes()).isEqualTo(size - lastStart);
          assertThat(TestLogs.append(recovered, 77)).isEqualTo(FRAMES);
        }
      }
    }
  }

  @Test
  void sealedSegment_truncated_isAGapUpToTheNext() throws IOException {
    closedLog();
    TestLogs.open(directory, 2).close();
    try (FileChannel channel = FileChannel.open(onlySegment(fs), StandardOpenOption.WRITE)) {
      channel.truncate(SegmentLayout.FRAMES_START + 100);
    }
    try (FileIngestLog log = TestLogs.open(directory, 3)) {
      LogContents contents = LogContents.read(log, 0);
      assertThat(contents.ids()).containsExactly(Map.entry(0L, FIRST));
      assertThat(contents.gaps()).extracting(Gap::fromOffset).containsExactly(1L);
      assertThat(contents.gaps()).extracting(Gap::toOffset).containsExactly((long) FRAMES);
    }
  }

  @Test
  void corruptFrame_isReportedOnceForAllReaders_andKept() throws IOException {
    FaultFileSystem closed = closedLog();
    closed.flipBit(onlySegment(closed), (SegmentLayout.FRAMES_START + 70) * 8L);
    try (FileIngestLog log = TestLogs.open(directory, 2)) {
      LogContents.read(log, 0);
      LogContents.read(log, 0);
      assertThat(log.statistics().corruptFrames()).isEqualTo(1);
      try (var copies = Files.list(directory.resolve(Quarantine.DIRECTORY))) {
        assertThat(copies).hasSize(1);
      }
    }
  }

  @Test
  void bothHeaders_ofTheNewestSegment_lost_failsToOpen() {
    FaultFileSystem closed = closedLog();
    Path segment = onlySegment(closed);
    closed.flipBit(segment, 100);
    closed.flipBit(segment, SegmentLayout.BLOCK_BYTES * 8L + 100);
    assertThatThrownBy(() -> TestLogs.open(directory, 2))
        .isInstanceOf(CorruptFileException.class)
        .hasMessageContaining(segment.toString());
  }

  private List<Path> threeSegments() {
    for (int i = 0; i < 3; i++) {
      try (FileIngestLog log = TestLogs.open(directory, 10 + i)) {
        appendAll(log);
      }
    }
    List<Path> segments = TestLogs.segments(directory);
    assertThat(segments).hasSize(3);
    return segments;
  }

  @Test
  void bothHeaders_ofAnOlderSegment_lost_areAGap() {
    Path middle = threeSegments().get(1);
    fs.flipBit(middle, 100);
    fs.flipBit(middle, SegmentLayout.BLOCK_BYTES * 8L + 100);
    assertMiddleMissing();
    assertThat(Files.exists(middle)).isFalse();
  }

  @Test
  void segment_ofUnknownVersion_failsToOpenAndIsKept() throws IOException {
    Path oldest = threeSegments().getFirst();
    byte[] content = Files.readAllBytes(oldest);
    ByteBuffer header = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).putInt(8, 3);
    CRC32C crc = new CRC32C();
    crc.update(content, 0, 72);
    header.putInt(72, (int) crc.getValue());
    Files.write(oldest, content);
    assertThatThrownBy(() -> TestLogs.open(directory, 20))
        .isInstanceOf(UnknownVersionException.class)
        .hasMessage("unsupported format version of " + oldest + ": 3 (expected: 2)");
    assertThat(oldest).hasBinaryContent(content);
  }

  @Test
  void segment_missingInTheMiddle_isAGap() throws IOException {
    Files.delete(threeSegments().get(1));
    assertMiddleMissing();
  }

  private void assertMiddleMissing() {
    for (int opening = 0; opening < 2; opening++) {
      try (FileIngestLog log = TestLogs.open(directory, 20 + opening)) {
        LogContents contents = LogContents.read(log, 0);
        assertThat(contents.ids()).hasSize(2 * FRAMES);
        assertThat(contents.gaps()).hasSize(1);
        Gap gap = contents.gaps().getFirst();
        assertThat(gap.fromOffset()).isEqualTo(FRAMES);
        assertThat(gap.toOffset()).isEqualTo(2 * FRAMES);
        assertThat(log.endOffset(0)).isEqualTo(3 * FRAMES);
      }
    }
  }

  @Test
  void segment_ofAnotherLog_failsToOpen() throws IOException {
    threeSegments();
    Path other = fs.path("/other");
    TestLogs.open(other, 99).close();
    Files.move(
        TestLogs.segments(other).getFirst(),
        directory.resolve(SegmentLayout.fileName(2)),
        java.nio.file.StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(() -> TestLogs.open(directory, 20))
        .isInstanceOf(CorruptFileException.class)
        .hasMessageContaining("incarnation");
  }

  @Test
  void lostFsync_doesNotMakeConsumersSkipNewFrames() {
    try (FileIngestLog log =
        FileIngestLog.open(
            TestLogs.SMALL_SEGMENTS, directory, 499, new SplittableRandom(1), System::nanoTime)) {
      try (var reader = log.openReader(0, 500)) {
        assertThat(reader.poll(java.time.Duration.ZERO))
            .isEqualTo(io.heliograph.ingestlog.LogEntry.Nothing.NOTHING);
      }
      assertThat(TestLogs.append(log, 1)).isEqualTo(500);
    }
    try (FileIngestLog log =
        FileIngestLog.open(
            TestLogs.SMALL_SEGMENTS, directory, 600, new SplittableRandom(2), System::nanoTime)) {
      assertThat(TestLogs.append(log, 2)).isEqualTo(600);
      LogContents contents = LogContents.read(log, 500);
      assertThat(contents.ids()).containsExactly(Map.entry(500L, 1L), Map.entry(600L, 2L));
      assertThat(contents.gaps()).isEmpty();
    }
  }

  @Test
  void payload_withACorrectChecksum_thatCannotBeDecompressed_isAGap_andIsKept() throws IOException {
    CraftedFrames.writeLog(
        directory, CraftedFrames.frame(0, FrameKind.LOGS, "t", 8, true), CraftedFrames.intact(1));

    try (FileIngestLog log = TestLogs.open(directory);
        LogReader reader = log.openReader(0, 0)) {
      assertThat((Gap) reader.poll(Duration.ZERO))
          .extracting(Gap::fromOffset, Gap::toOffset, Gap::reason)
          .containsExactly(0L, 1L, GapReason.CORRUPT);
      assertThat(reader.poll(Duration.ZERO)).isInstanceOf(Delivered.class);
      assertThat(directory.resolve("quarantine/1-8192.bytes")).hasSize(72);
    }
  }

  @Test
  void corruption_atTheEndOfAnOlderSegment_isAGapUntilTheNextFrame_andIsKept() {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, 9);
      TestLogs.corruptPayload(fs, onlySegment(fs), 7);

      assertThat(LogContents.read(log, 0).gaps())
          .containsExactly(
              new Gap(
                  0,
                  7,
                  8,
                  GapReason.CORRUPT,
                  onlySegment(fs) + " before byte 16384",
                  1_006,
                  1_008));
      assertThat(LogContents.read(log, 8).gaps()).isEmpty();
      assertThat(directory.resolve("quarantine/1-15360.bytes")).hasSize(TestLogs.FRAME_BYTES);
    }
  }

  @Test
  void reader_thatStartsInAMissingSegment_getsAGap() throws IOException {
    Files.delete(threeSegments().get(1));

    try (FileIngestLog log = TestLogs.open(directory, 20)) {
      assertThat(LogContents.read(log, FRAMES + 1).gaps())
          .extracting(Gap::fromOffset, Gap::toOffset)
          .containsExactly(tuple(FRAMES + 1L, 2L * FRAMES));
    }
  }

  @Test
  void segment_reusedDuringARead_isNotMistakenForCorruption() {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, 16);
      fs.observe(operation -> {
        if (operation.kind() == Kind.READ && log.startOffset(0) == 0) {
          log.truncateBefore(0, 8);
          TestLogs.fill(log, 8);
        }
      });

      LogContents contents = LogContents.read(log, 0);

      assertThat(contents.gaps())
          .extracting(Gap::reason, Gap::toOffset)
          .containsExactly(tuple(GapReason.TRUNCATED, 8L));
      assertThat(contents.ids()).hasSize(16);
      assertThat(log.statistics().corruptFrames()).isZero();
    }
  }

  @Test
  void gap_doesNotIncludeTheIntactFramesThatTheReaderSkipped() {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, 7);
      TestLogs.corruptPayload(fs, onlySegment(fs), 3);

      assertThat(LogContents.read(log, 0, Set.of(FrameKind.TRACES)).gaps())
          .extracting(Gap::fromOffset, Gap::toOffset)
          .containsExactly(tuple(3L, 4L));
    }
  }
}
