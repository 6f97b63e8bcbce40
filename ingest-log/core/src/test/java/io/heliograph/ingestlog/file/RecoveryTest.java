package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.AppendResult.Rejected;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.file.segment.LogVerifier;
import io.heliograph.ingestlog.file.segment.Quarantine;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import io.heliograph.testkit.fs.FileOperation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryTest {

  private final FaultFileSystem fs = FaultFileSystem.create();
  private final Path directory = fs.path("/log");

  private void writeAndClose(int frames) {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, frames);
    }
  }

  @Test
  void corruptFrames_ofTheNewestSegment_areCountedAndKeptBeforeAnyReaderFindsThem()
      throws IOException {
    writeAndClose(14);
    Path newest = TestLogs.segments(directory).getLast();
    TestLogs.corruptPayload(fs, newest, 0);
    TestLogs.corruptHeader(fs, newest, 2);
    TestLogs.corruptPayload(fs, newest, 3);
    TestLogs.corruptPayload(fs, newest, 5);
    byte[] corrupt = Files.readAllBytes(newest);

    try (FileIngestLog log = TestLogs.open(directory, 2)) {
      assertThat(log.statistics().corruptFrames()).isEqualTo(4);
      assertThat(log.statistics().tornBytes()).isZero();
      assertThat(directory.resolve("quarantine/2-10240.bytes"))
          .hasBinaryContent(Arrays.copyOfRange(corrupt, 10_240, 12_288));
      assertThat(LogContents.read(log, 8).ids()).containsOnlyKeys(9L, 12L);
      assertThat(log.statistics().corruptFrames()).isEqualTo(4);
    }
  }

  @Test
  void tornFrame_inTheLastGroup_isNotCorruption_andTheFramesAroundItSurvive() {
    FaultFileSystem killed;
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.appendTogether(
          log,
          TestLogs.frameOfSize(1, 1_024),
          TestLogs.frameOfSize(2, 512),
          TestLogs.frameOfSize(3, 1_024));
      killed = fs.processKill();
    }
    killed.flipBit(
        TestLogs.segments(killed.path("/log")).getFirst(), (TestLogs.positionOf(1) + 300) * 8);

    try (FileIngestLog log = TestLogs.open(killed.path("/log"), 2)) {
      LogContents contents = LogContents.read(log, 1);

      assertThat(contents.ids()).containsOnlyKeys(1L, 3L);
      assertThat(contents.gaps()).isEmpty();
      assertThat(log.statistics().tornBytes()).isEqualTo(512);
      assertThat(log.statistics().corruptFrames()).isZero();
    }
  }

  @Test
  void restarts_withoutFrames_leaveNoEmptySegmentsOrTemporaryFiles() throws IOException {
    writeAndClose(1);
    Files.write(directory.resolve("0000000000000009.segment.tmp"), new byte[1]);

    for (int seed = 2; seed < 6; seed++) {
      TestLogs.open(directory, seed).close();
    }

    assertThat(TestLogs.segments(directory)).hasSize(2);
    assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
  }

  @Test
  void segment_whoseCreationFailedAfterItsRename_isIgnored_andDeletedAtStartup()
      throws IOException {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, 8);
      fs.failWhen(operation -> operation.kind() == Kind.FORCE_DIRECTORY, DiskFault.IO_ERROR);
      assertThat(log.append(TestFrames.frame(8)).join()).isInstanceOf(Rejected.class);
      fs.clearFaults();
      TestLogs.fill(log, 1);
    }
    Path failed = TestLogs.segments(directory).get(1);
    assertThat(LogVerifier.verify(directory, Assertions::fail)).isEqualTo(9);

    try (FileIngestLog log = TestLogs.open(directory, 2)) {
      assertThat(LogContents.read(log, 0).ids()).hasSize(9);
      assertThat(TestLogs.segments(directory)).hasSize(3).doesNotContain(failed);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WRITE", "FORCE", "MOVE"})
  void diskError_whileASegmentIsCreated_leavesNoTemporaryFile(Kind failing) {
    Predicate<FileOperation> fault = operation -> operation.kind() == failing;
    for (int opening = 0; opening < 2; opening++) {
      fs.failWhen(fault, DiskFault.IO_ERROR);
      assertThatThrownBy(() -> TestLogs.open(directory))
          .isInstanceOf(StorageUnavailableException.class);
      assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
      fs.clearFaults();

      try (FileIngestLog log = TestLogs.open(directory, 2 + opening)) {
        TestLogs.fill(log, 1);
        fs.failWhen(fault, DiskFault.IO_ERROR);
        assertThat(log.append(TestFrames.frame(2, 9_000)).join()).isInstanceOf(Rejected.class);
        assertThat(directory).isDirectoryNotContaining("glob:**.tmp");
        fs.clearFaults();
      }
    }
  }

  /** Readers see these frames from now on, so a power loss must not take them back. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fullDisk_atStartup_fsyncsTheFramesThatCannotBeCopied(boolean afterKilledRecovery) {
    FaultFileSystem killed;
    try (FileIngestLog log = TestLogs.open(directory)) {
      fs.failWhen(operation -> operation.kind() == Kind.FORCE, DiskFault.CRASH);
      log.append(TestFrames.frame(0, 4_000)).join();
      killed = fs.processKill();
    }
    if (afterKilledRecovery) {
      killed = killRecoveryAfterItsRename(killed);
    }
    killed.limitCapacity(killed.usedBytes() + SegmentLayout.FRAMES_START + 2_000);

    try (FileIngestLog log = TestLogs.open(killed.path("/log"), 2)) {
      assertThat(LogContents.read(log, 0).ids()).containsOnlyKeys(0L);
      for (long seed = 0; seed < 4; seed++) {
        try (FileIngestLog after = TestLogs.open(killed.powerLoss(seed).path("/log"), 3)) {
          assertThat(LogContents.read(after, 0).ids()).containsOnlyKeys(0L);
        }
      }
    }
  }

  /** The copied frames are then durable only under a file name that is not. */
  private static FaultFileSystem killRecoveryAfterItsRename(FaultFileSystem files) {
    AtomicBoolean followsRename = new AtomicBoolean();
    files.failWhen(next -> followsRename.getAndSet(next.kind() == Kind.MOVE), DiskFault.CRASH);
    assertThatThrownBy(() -> TestLogs.open(files.path("/log"), 4))
        .isInstanceOf(StorageUnavailableException.class);
    return files.processKill();
  }

  @Test
  void reusedFile_hasNoOldBytesAfterAShutdown() throws IOException {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, 16);
      log.truncateBefore(0, 8);
      TestLogs.fill(log, 1);
    }

    assertThat(LogVerifier.verify(directory, Assertions::fail)).isEqualTo(9);
  }

  @Test
  void tornFrame_rightAfterTheAcknowledgedOnes_isNotQuarantined() throws IOException {
    writeAndClose(2);
    Path segment = TestLogs.segments(directory).getFirst();
    TestLogs.truncate(segment, TestLogs.positionOf(0) + 100);

    TestLogs.open(directory, 2).close();

    assertThat(Files.exists(directory.resolve(Quarantine.DIRECTORY))).isFalse();
  }

  @Test
  void deletedSegments_doNotReturnAfterAPowerLoss() {
    try (FileIngestLog log = TestLogs.open(directory)) {
      TestLogs.fill(log, 25);
      log.truncateBefore(0, 24);

      for (long seed = 0; seed < 4; seed++) {
        assertThat(TestLogs.segments(fs.powerLoss(seed).path("/log"))).hasSize(1);
      }
    }
  }
}
