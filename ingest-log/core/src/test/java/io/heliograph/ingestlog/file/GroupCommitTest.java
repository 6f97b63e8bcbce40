package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogContents;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupCommitTest {

  private final FaultFileSystem fs = FaultFileSystem.create();
  private final Path directory = fs.path("/log");

  /** Advances only during an fsync. */
  private final AtomicLong nanos = new AtomicLong(1_000_000_000);

  private FileIngestLog open(
      int groupBytesMax, PayloadCompression compression, Duration fsyncTime) {
    Duration retry = Duration.ofSeconds(1);
    var config =
        new FileIngestLogConfig(8 << 20, 1 << 30, 0, groupBytesMax, compression, retry, retry);
    FileIngestLog log =
        FileIngestLog.open(config, directory, 0, new SplittableRandom(1), nanos::get);
    fs.observe(
        operation -> nanos.addAndGet(operation.kind() == Kind.FORCE ? fsyncTime.toNanos() : 0));
    return log;
  }

  /** There is one more fsync, for the frame that the six others wait for. */
  @ParameterizedTest
  @CsvSource({"6144, 1", "3072, 2", "3071, 3", "100, 6"})
  void waitingFrames_shareAnFsync_upToTheGroupSize(int groupBytesMax, int fsyncs) {
    try (FileIngestLog log = open(groupBytesMax, PayloadCompression.NONE, Duration.ofNanos(1))) {
      IngestFrame[] frames = new IngestFrame[6];
      Arrays.setAll(frames, id -> TestLogs.frameOfSize(id, 1_024));
      long before = nanos.get();

      assertThat(TestLogs.appendTogether(log, frames)).allMatch(Appended.class::isInstance);

      assertThat(nanos.get() - before).isEqualTo(1 + fsyncs);
      assertThat(LogContents.read(log, 1).ids().values()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    }
  }

  @Test
  void slowFsync_isInTheStatistics_andTurnsCompressionOn() {
    try (FileIngestLog log = open(1 << 20, PayloadCompression.ADAPTIVE, Duration.ofSeconds(1))) {
      assertThat(log.statistics().forceNanosP99()).isZero();
      TestLogs.fill(log, 1);
      log.append(TestFrames.frame(1, 600_000)).join();
      long bytes = log.statistics().bytes();
      assertThat(bytes).isGreaterThan(600_000);

      log.append(TestFrames.frame(3, 600_000)).join();

      assertThat(log.statistics().bytes()).isLessThan(bytes + 10_000);
      assertThat(log.statistics().forceNanosP99()).isEqualTo(1_000_000_000);
    }
  }

  @Test
  void reader_thatKeepsUp_doesNotReadTheDisk() {
    try (FileIngestLog log = TestLogs.open(directory);
        LogReader reader = log.openReader(0, 0, Set.of(FrameKind.LOGS))) {
      TestLogs.appendTogether(log, TestFrames.frame(1), TestFrames.frame(2), TestFrames.frame(4));
      fs.failWhen(operation -> operation.kind() == Kind.READ, DiskFault.IO_ERROR);

      assertThat(TestFrames.idOf(((Delivered) reader.poll(Duration.ZERO)).frame())).isEqualTo(1);
      assertThat(TestFrames.idOf(((Delivered) reader.poll(Duration.ZERO)).frame())).isEqualTo(4);
      assertThat(reader.nextOffset()).isEqualTo(4);
    }
  }

  @Test
  void listener_thatThrows_doesNotStopTheLog() {
    try (FileIngestLog log = TestLogs.open(directory)) {
      log.append(
          TestFrames.frame(0),
          _ -> {
            throw new IllegalStateException("a bug in the listener");
          });

      assertThat(TestLogs.append(log, 1)).isEqualTo(1);
    }
  }

  @Test
  void uncheckedExceptionInTheWriter_rejectsItsGroupAndTheWaitingFrames() {
    List<AppendResult> results = new CopyOnWriteArrayList<>();
    FileIngestLog log = TestLogs.open(directory);
    CompletableFuture<Boolean> hasFailed = new CompletableFuture<>();
    try (log) {
      fs.observe(_ -> {
        log.append(TestFrames.frame(1), results::add);
        hasFailed.complete(true);
        throw new IllegalStateException("a bug in the writer");
      });
      log.append(TestFrames.frame(0), results::add);
      hasFailed.join();
    }

    assertThat(results).hasSize(2).allMatch(result -> TestLogs.isRejected(result, Reason.FAILING));
    assertThat(log.statistics().isFailing()).isTrue();
  }
}
