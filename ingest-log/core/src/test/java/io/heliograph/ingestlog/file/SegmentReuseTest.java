package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.ingestlog.file.chain.SpareFiles;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import io.heliograph.testkit.fs.FileOperation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** New segments are written over dropped ones. */
class SegmentReuseTest {

  private static final int FRAMES = 60;
  private static final int LATER_FRAMES = 10;

  private final FaultFileSystem fs = FaultFileSystem.create();
  private final List<FileOperation> operations = new ArrayList<>();

  private void appendOverDropped(FileIngestLog log) {
    for (int id = 0; id < FRAMES; id++) {
      TestLogs.append(log, id);
    }
    log.truncateBefore(0, FRAMES);
    fs.observe(operations::add);
    for (int id = FRAMES; id < FRAMES + LATER_FRAMES; id++) {
      TestLogs.append(log, id);
    }
    assertThat(operations)
        .as("a segment was begun")
        .extracting(FileOperation::kind)
        .contains(Kind.MOVE);
  }

  private static void check(FaultFileSystem of) {
    try (FileIngestLog log = TestLogs.open(of.path("/log"), 2)) {
      LogContents contents = LogContents.read(log, FRAMES);
      assertThat(contents.ids()).hasSize(LATER_FRAMES);
      assertThat(contents.gaps()).isEmpty();
      assertThat(log.statistics().tornBytes()).isZero();
      assertThat(log.statistics().corruptFrames()).isZero();
    }
  }

  @Test
  void segment_afterDroppedOnes_reusesOneOfTheirFiles() {
    try (FileIngestLog log = TestLogs.open(fs.path("/log"))) {
      appendOverDropped(log);
      assertThat(operations).extracting(FileOperation::kind).doesNotContain(Kind.CREATE);
      check(fs.processKill());
    }
    check(fs);
  }

  @Test
  void spareFiles_accumulateAfterABurst_andAreTrimmedWhenIdle() throws IOException {
    AtomicLong nanos = new AtomicLong();
    try (FileIngestLog log =
        FileIngestLog.open(
            TestLogs.SMALL_SEGMENTS, fs.path("/log"), 0, new SplittableRandom(1), nanos::get)) {
      for (int id = 0; TestLogs.segments(fs.path("/log")).size() < SpareFiles.MAX + 4; id++) {
        TestLogs.append(log, id);
      }
      log.truncateBefore(0, log.endOffset(0));
      nanos.set(SpareFiles.UNUSED_MAX.toNanos() - 1);
      log.truncateBefore(0, log.endOffset(0));
      assertThat(spareCount()).isEqualTo(SpareFiles.MAX);

      nanos.incrementAndGet();
      log.truncateBefore(0, log.endOffset(0));
      assertThat(spareCount()).isEqualTo(SpareFiles.KEPT);
    }
  }

  @Test
  void deletion_closesItsSegment_andNoFileOutlastsTheCheckpoints() throws IOException {
    AtomicLong nanos = new AtomicLong();
    try (FileIngestLog log =
        FileIngestLog.open(
            TestLogs.SMALL_SEGMENTS, fs.path("/log"), 0, new SplittableRandom(1), nanos::get)) {
      for (int id = 0; id < FRAMES; id++) {
        TestLogs.append(log, id);
      }
      log.truncateBefore(0, FRAMES / 2);
      assertThat(spareCount()).isPositive();

      var _ =
          log.append(new IngestFrame(FrameKind.DELETION, "a", 1, 2, new byte[1], 0, 1, null))
              .join();
      nanos.set(Duration.ofSeconds(10).toNanos());
      for (int frame = 0; frame < 2; frame++) {
        var _ = log.append(TimeFrames.frame(Instant.EPOCH)).join();
      }
      log.truncateBefore(0, log.erasedOffset());

      assertThat(log.startOffset(0)).isGreaterThan(FRAMES);
      assertThat(spareCount()).isZero();
    }
  }

  private long spareCount() throws IOException {
    try (Stream<Path> files = Files.list(fs.path("/log"))) {
      return files.filter(file -> file.toString().endsWith(".spare.tmp")).count();
    }
  }

  @Test
  void spareFiles_areDeleted_whenTheLogIsClosed() {
    try (FileIngestLog log = TestLogs.open(fs.path("/log"))) {
      appendOverDropped(log);
    }
    assertThat(fs.path("/log")).isDirectoryNotContaining("glob:**.tmp");
  }
}
