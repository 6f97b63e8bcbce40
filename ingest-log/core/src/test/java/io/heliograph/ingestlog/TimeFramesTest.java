package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.time.ServerClock;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.AppendResult.Rejected;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TimeFramesTest {

  private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

  private final FaultFileSystem disk = FaultFileSystem.create();
  private final VirtualClock clock = new VirtualClock(START);
  private final FileIngestLog log =
      FileIngestLog.open(
          FileIngestLogConfig.DEFAULT,
          disk.path("/log"),
          0,
          new SplittableRandom(1),
          System::nanoTime);
  private final TimeFrames frames = new TimeFrames(log, clock, clock::nanoTime, _ -> {});

  @AfterEach
  void close() {
    log.close();
  }

  /** When the log's time frames were received, in seconds since the start. */
  private List<Long> seconds() {
    // Waits for in-flight work.
    assertThat(log.append(TestFrames.frame(1)).join()).isInstanceOf(AppendResult.Appended.class);
    List<Long> seconds = new ArrayList<>();
    try (LogReader reader = log.openReader(0, 0, Set.of(FrameKind.TIME))) {
      while (reader.nextOffset() < log.endOffset(0)) {
        if (reader.poll(Duration.ZERO) instanceof LogEntry.Delivered found) {
          long unixNanos = found.frame().receivedUnixNanos();
          seconds.add(unixNanos / 1_000_000_000 - START.getEpochSecond());
        }
      }
    }
    return seconds;
  }

  @Test
  void frame_isAppended_everyTenSeconds_regardlessOfTheWallClock() {
    for (int second = 0; second < 35; second++) {
      assertThat(frames.step()).isPositive();
      assertThat(seconds()).hasSize(second / 10);
      clock.advance(Duration.ofSeconds(1));
    }
    clock.jump(Duration.ofSeconds(-30));
    clock.advance(frames.step());
    assertThat(frames.step()).isEqualTo(TimeFrames.INTERVAL);
    assertThat(seconds()).containsExactly(10L, 20L, 30L, 10L);
  }

  @Test
  void disk_isIdle_betweenFrames() {
    List<FileOperation> operations = new ArrayList<>();
    disk.observe(operations::add);
    for (int step = 0; step < 99; step++) {
      var _ = frames.step();
      clock.advance(Duration.ofMillis(100));
    }
    assertThat(operations).isEmpty();
  }

  @Test
  void log_thatRejectsAFrame_getsTheNextOne_whenItCanBeWrittenAgain() {
    disk.failWhen(operation -> operation.kind() == FileOperation.Kind.FORCE, DiskFault.IO_ERROR);
    clock.advance(frames.step());
    assertThat(frames.step()).isEqualTo(TimeFrames.INTERVAL);
    assertThat(log.append(TestFrames.frame(0)).join()).isInstanceOf(AppendResult.Rejected.class);
    disk.clearFaults();
    while (log.append(TestFrames.frame(1)).join() instanceof AppendResult.Rejected) {
      Thread.onSpinWait();
    }
    clock.advance(frames.step());
    assertThat(frames.step()).isEqualTo(TimeFrames.INTERVAL);
    assertThat(seconds()).containsExactly(20L);
  }

  @Test
  void thread_ends_atOnce() {
    TimeFrames started = TimeFrames.start(log, clock, clock::nanoTime, _ -> {});
    started.close();
    assertThat(log.endOffset(0)).isZero();
  }

  @Test
  void slowLog_getsNoSecondFrame_andItsResultsAreReported() {
    List<AppendListener> inFlight = new ArrayList<>();
    List<Boolean> rejections = new ArrayList<>();
    IngestLog slow =
        new ForwardingLog(log) {
          @Override
          public void append(IngestFrame frame, AppendListener listener) {
            inFlight.add(listener);
          }
        };
    TimeFrames paced = new TimeFrames(slow, clock, clock::nanoTime, rejections::add);
    for (int step = 0; step < 3; step++) {
      clock.advance(paced.step());
    }
    assertThat(inFlight).hasSize(1);

    inFlight.get(0).completed(new Rejected(Reason.FAILING, Duration.ZERO));
    var _ = paced.step();
    inFlight.get(1).completed(new Appended(new LogPosition(0, 0)));

    assertThat(rejections).containsExactly(true, false);
  }

  @Test
  void thread_appendsAFrameAfterEachPause() throws InterruptedException {
    Semaphore results = new Semaphore(0);
    ServerClock skipping =
        new ServerClock() {
          @Override
          public Instant instant() {
            return clock.instant();
          }

          @Override
          public boolean awaitNextRound(CountDownLatch closing, Duration interval) {
            clock.advance(interval);
            return clock.nanoTime() <= TimeFrames.INTERVAL.toNanos();
          }
        };

    try (TimeFrames _ = TimeFrames.start(log, skipping, clock::nanoTime, _ -> results.release())) {
      assertThat(results.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    }

    assertThat(seconds()).containsExactly(10L);
  }
}
