package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.AppendResult.Rejected;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.LogStatistics;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Appends near the log's maximum size, and near the disk's reserve. */
class BackpressureTest {

  private static final int SEGMENT_BYTES = 16 << 10;
  private static final int LIMIT_BYTES = 4 * SEGMENT_BYTES;
  private static final int MIB = 1 << 20;

  /** The limit, without the first segment's header and the room that is kept for the next one's. */
  private static final int ROOM_BYTES = LIMIT_BYTES - 2 * SegmentLayout.FRAMES_START;

  private final FaultFileSystem fs = FaultFileSystem.create();
  private final Path directory = fs.path("/log");

  /** Opens a log that may use {@link #LIMIT_BYTES}, and then rejects frames for this reason. */
  private FileIngestLog limitedBy(Reason reason) {
    fs.limitCapacity(reason == Reason.DISK_FULL ? LIMIT_BYTES + 5_000 : 100 * MIB);
    long budgetBytes = reason == Reason.NO_SPACE ? LIMIT_BYTES : 100 * MIB;
    return TestLogs.open(TestLogs.uncompressed(SEGMENT_BYTES, budgetBytes, 5_000), directory, 1);
  }

  private static AppendResult append(IngestLog log, int bytes) {
    return log.append(TestLogs.frameOfSize(0, bytes)).join();
  }

  private static AppendResult appendTime(IngestLog log) {
    return log.append(TimeFrames.frame(Instant.EPOCH)).join();
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_SPACE", "DISK_FULL"})
  void frame_isAcceptedUpToTheLastByte(Reason reason) {
    try (FileIngestLog log = limitedBy(reason)) {
      assertThat(TestLogs.isRejected(append(log, ROOM_BYTES + 8), reason)).isTrue();
      assertThat(append(log, ROOM_BYTES)).isInstanceOf(Appended.class);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_SPACE", "DISK_FULL"})
  void frames_ofOneGroup_shareTheRoom_andARejectedOneGetsNoOffset(Reason reason) {
    try (FileIngestLog log = limitedBy(reason)) {
      IngestFrame large = TestLogs.frameOfSize(0, 30_000);

      assertThat(TestLogs.appendTogether(log, large, large, TestFrames.frame(1)))
          .containsExactly(
              new Appended(new LogPosition(0, 1)),
              new Rejected(reason, Duration.ofMillis(1)),
              new Appended(new LogPosition(0, 2)));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_SPACE", "DISK_FULL"})
  void spareFiles_countAsUsed_andAreDeletedBeforeAFrameIsRejected(Reason reason) {
    try (FileIngestLog log = limitedBy(reason)) {
      TestLogs.fill(log, 17);
      log.truncateBefore(0, 16);
      TestLogs.fill(log, 1);
      assertThat(directory).isDirectoryContaining("glob:**.spare.tmp");

      assertThat(append(log, 20_000)).isInstanceOf(Appended.class);
      assertThat(directory).isDirectoryNotContaining("glob:**.spare.tmp");
      assertThat(fs.usedBytes()).isEqualTo(log.statistics().bytes());
    }
  }

  /** Opens a log with a reserve of 2 MiB, of which frames other than exports may use half. */
  private FileIngestLog onAFullDisk(int loggedBytes, int freeBytes) {
    fs.limitCapacity(100 * MIB);
    FileIngestLog log =
        TestLogs.open(TestLogs.uncompressed(4 * MIB, 16 * MIB, 2 * MIB), directory, 1);
    assertThat(append(log, loggedBytes - SegmentLayout.FRAMES_START)).isInstanceOf(Appended.class);
    fs.limitCapacity(fs.usedBytes() + freeBytes);
    assertThat(TestLogs.isRejected(append(log, 100), Reason.DISK_FULL)).isTrue();
    return log;
  }

  /** The newest segment is never deleted, so it could keep the disk full forever. */
  @Test
  void fullDisk_endsALargeSegment_soThatACheckpointFreesIt() {
    try (FileIngestLog log = onAFullDisk(MIB, 3 * MIB / 2)) {
      assertThat(appendTime(log)).isInstanceOf(Appended.class);
      assertThat(TestLogs.segments(directory)).as("the new one is too small to end").hasSize(2);
      LogStatistics statistics = log.statistics();
      assertThat(statistics.isDiskFull()).isTrue();
      assertThat(statistics.freeBytes()).isEqualTo(5 * MIB / 2 - fs.usedBytes());
      try (LogReader reader = log.openReader(0, 0, Set.of(FrameKind.TIME))) {
        assertThat(reader.poll(Duration.ZERO)).isInstanceOf(Delivered.class);
      }

      log.truncateBefore(0, log.endOffset(0));

      assertThat(append(log, 100)).isInstanceOf(Appended.class);
    }
  }

  @Test
  void exhaustedDisk_getsNeitherTimeFramesNorASegment() {
    try (FileIngestLog log = onAFullDisk(MIB, MIB)) {
      assertThat(TestLogs.isRejected(appendTime(log), Reason.DISK_FULL)).isTrue();
      assertThat(TestLogs.segments(directory)).hasSize(1);
    }
  }

  @Test
  void statistics_sayWhichLimitIsReached() {
    LogStatistics below = new LogStatistics(99, 100, 0, 0, 0, 10 * MIB, MIB, false);
    LogStatistics reached = new LogStatistics(100, 100, 0, 0, 0, MIB, MIB, false);

    assertThat(below.isBudgetUsedUp()).isFalse();
    assertThat(below.isDiskFull()).isFalse();
    assertThat(reached.isBudgetUsedUp()).isTrue();
    assertThat(reached.isDiskFull()).isTrue();
  }
}
