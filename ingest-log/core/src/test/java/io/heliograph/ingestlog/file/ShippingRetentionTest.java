package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.fs.FaultFileSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log has room for 16 segments of eight frames. */
class ShippingRetentionTest {

  private static final long SEGMENT_BYTES = TestLogs.SMALL_SEGMENTS.segmentBytes();

  private final FaultFileSystem fs = FaultFileSystem.create();

  private FileIngestLog open(long reserveBytes, long shippedOffset) {
    FileIngestLog log =
        TestLogs.open(
            TestLogs.uncompressed(SEGMENT_BYTES, 16 * SEGMENT_BYTES, reserveBytes),
            fs.path("/log"),
            1);
    log.keepFrom(() -> shippedOffset);
    return log;
  }

  private static long startAfterCheckpoint(FileIngestLog log, long offset) {
    log.truncateBefore(0, offset);
    return log.startOffset(0);
  }

  @Test
  void frames_areKeptUntilTheyAreBothCheckpointedAndShipped() {
    try (FileIngestLog log = open(0, 20)) {
      TestLogs.fill(log, 40);

      assertThat(startAfterCheckpoint(log, 15)).isEqualTo(8);
      assertThat(startAfterCheckpoint(log, 40)).isEqualTo(16);
    }
  }

  @Test
  void unshippedFrames_takeAtMostHalfOfTheLog() {
    try (FileIngestLog log = open(0, 8)) {
      TestLogs.fill(log, 81);

      assertThat(startAfterCheckpoint(log, 79)).isEqualTo(8);
      assertThat(startAfterCheckpoint(log, 80)).isEqualTo(80);
    }
  }

  @Test
  void unshippedFrames_areDeletedWhenAnEighthOfTheLogIsLeft() {
    try (FileIngestLog log = open(0, 0)) {
      TestLogs.fill(log, 14 * 8 - 1);
      assertThat(startAfterCheckpoint(log, 8)).isZero();

      TestLogs.fill(log, 1);
      assertThat(startAfterCheckpoint(log, 8)).isEqualTo(8);
    }
  }

  /** The margin is two segments, or half of the reserve if that is more. */
  @ParameterizedTest
  @CsvSource({"1000, 32768", "100000, 50000"})
  void unshippedFrames_areDeletedBeforeTheDiskIsFull(long reserveBytes, long marginBytes) {
    try (FileIngestLog log = open(reserveBytes, 0)) {
      TestLogs.fill(log, 9);

      fs.limitCapacity(fs.usedBytes() + reserveBytes + marginBytes + 1);
      assertThat(startAfterCheckpoint(log, 8)).isZero();
      fs.limitCapacity(fs.usedBytes() + reserveBytes + marginBytes);
      assertThat(startAfterCheckpoint(log, 8)).isEqualTo(8);
    }
  }
}
