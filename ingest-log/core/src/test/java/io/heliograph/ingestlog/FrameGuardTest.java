package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.aside.DeadLetterDirectory;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.ingestlog.file.TestLogs;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests delivery to a consumer that fails. */
class FrameGuardTest {

  private final FaultFileSystem disk = FaultFileSystem.create();
  private final FileIngestLog log =
      FileIngestLog.open(
          FileIngestLogConfig.DEFAULT,
          FaultFileSystem.create().path("/log"),
          0,
          new SplittableRandom(1),
          System::nanoTime);
  private final DeadLetterDirectory deadLetters =
      DeadLetterDirectory.open(disk.path("/aside"), log.incarnation(), "build 1");
  private final FragileConsumer consumer = new FragileConsumer("fragile", 0);

  @AfterEach
  void close() {
    log.close();
  }

  private FrameDelivery deliver(int frames) {
    for (int id = 0; id < frames; id++) {
      log.append(TestFrames.frame(id)).join();
    }
    return FrameDelivery.open(
        log, 0, consumer, new Checkpoints(log, deadLetters), Duration.ofDays(1), System::nanoTime);
  }

  private void takeAll(FrameDelivery delivery) {
    while (delivery.appliedOffset() < log.endOffset(0)) {
      delivery.step(Duration.ZERO);
    }
  }

  @Test
  void frames_thatBreakTheConsumer_areOmitted_andReported() {
    consumer.breaking.addAll(List.of(3L, 4L, 7L));
    try (FrameDelivery delivery = deliver(9)) {
      takeAll(delivery);
      assertThat(delivery.hasCaughtUp()).isTrue();
    }
    assertThat(consumer.taken).containsExactly(0L, 1L, 2L, 5L, 6L, 8L);
    assertThat(consumer.gaps).extracting(LogEntry.Gap::fromOffset).contains(3L, 4L, 7L);
    assertThat(consumer.gaps).allMatch(gap -> gap.reason() == LogEntry.GapReason.DEAD_LETTERED);
    assertThat(deadLetters.summaries().get("fragile"))
        .hasSize(3)
        .first()
        .asString()
        .contains("/aside/fragile-0-3.frame", "bug at 0:3", "tenant-3");
  }

  /** However many frames fail, a rollback never goes back beyond the previous failure. */
  @Test
  void consumer_checkpoints_beforeEachFrameThatIsOmitted() {
    consumer.breaking.addAll(List.of(5L, 8L));
    try (FrameDelivery delivery = deliver(9)) {
      takeAll(delivery);
    }
    assertThat(consumer.checkpointed).isEqualTo(8);
  }

  @Test
  void frames_areOmitted_afterARestart_too() {
    consumer.breaking.add(1L);
    try (FrameDelivery delivery = deliver(3)) {
      takeAll(delivery);
    }
    consumer.taken.clear();
    consumer.checkpointed = 0;
    Checkpoints checkpoints =
        new Checkpoints(
            log, DeadLetterDirectory.open(disk.path("/aside"), log.incarnation(), "build 1"));
    try (FrameDelivery again =
        FrameDelivery.open(log, 0, consumer, checkpoints, Duration.ofDays(1), System::nanoTime)) {
      takeAll(again);
    }
    assertThat(consumer.taken).containsExactly(0L, 2L);
  }

  @Test
  void consumer_thatBreaksAtEveryFrame_stops() {
    int frames = DeadLetterDirectory.FRAMES_MAX + 2;
    for (long offset = 0; offset < frames; offset++) {
      consumer.breaking.add(offset);
    }
    try (FrameDelivery delivery = deliver(frames)) {
      assertThatThrownBy(() -> takeAll(delivery))
          .isInstanceOf(IllegalStateException.class)
          .hasMessage("bug at 0:" + DeadLetterDirectory.FRAMES_MAX);
      assertThat(delivery.position()).isEqualTo(new LogPosition(0, DeadLetterDirectory.FRAMES_MAX));
    }
  }

  @Test
  void consumer_thatCannotRollBack_stops_andNothingIsDeadLettered() {
    consumer.breaking.add(1L);
    consumer.canRollBack = false;
    try (FrameDelivery delivery = deliver(3)) {
      assertThatThrownBy(() -> takeAll(delivery)).hasMessage("bug at 0:1");
    }
    assertThat(deadLetters.summaries()).isEmpty();
  }

  @Test
  void diskFailure_onlyDelaysFrames() {
    consumer.breaking.add(1L);
    disk.failWhen(operation -> true, DiskFault.NO_SPACE);
    try (FrameDelivery delivery = deliver(3)) {
      for (int attempt = 0; attempt < 3; attempt++) {
        assertThatThrownBy(() -> takeAll(delivery)).isInstanceOf(StorageUnavailableException.class);
      }
      disk.clearFaults();
      takeAll(delivery);
    }
    assertThat(consumer.taken).containsExactly(0L, 2L);
    assertThat(deadLetters.summaries().get("fragile")).hasSize(1);
  }

  /** Simulates a failed write, which no frame caused. */
  @Test
  void consumer_thatRequestsARollback_receivesAllFramesAgain() {
    try (FrameDelivery delivery = deliver(4)) {
      delivery.step(Duration.ZERO);
      delivery.step(Duration.ZERO);
      consumer.needsRollBack = true;
      takeAll(delivery);
    }
    assertThat(consumer.taken).containsExactly(0L, 1L, 2L, 3L);
    assertThat(deadLetters.summaries()).isEmpty();
  }

  @Test
  void deadLetteredFrame_isAGapOfOneOffset_atItsReceiveTime() {
    consumer.breaking.add(1L);

    try (FrameDelivery delivery = deliver(3)) {
      takeAll(delivery);
    }

    assertThat(consumer.gaps)
        .containsExactly(
            new Gap(0, 1, 2, GapReason.DEAD_LETTERED, "/aside/fragile-0-1.frame", 1_001, 1_001));
  }

  /** Its state is inconsistent, so a checkpoint would make the effects of the failure durable. */
  @Test
  void consumer_thatBroke_isNotCheckpointedUntilItsFrameIsDeadLettered() {
    consumer.breaking.add(1L);
    disk.failWhen(operation -> true, DiskFault.NO_SPACE);

    try (FrameDelivery delivery = deliver(3)) {
      assertThatThrownBy(() -> takeAll(delivery)).isInstanceOf(StorageUnavailableException.class);
      delivery.wantCheckpoint();
      assertThatThrownBy(() -> takeAll(delivery)).isInstanceOf(StorageUnavailableException.class);
    }

    assertThat(consumer.checkpointed).isZero();
  }

  @Test
  void rollback_makesQueriesWaitForTheReplay() throws InterruptedException {
    try (FrameDelivery delivery = deliver(2)) {
      takeAll(delivery);
      assertThat(delivery.hasCaughtUp()).isTrue();
      assertThat(delivery.awaitVisible(2, Duration.ZERO)).isTrue();
      log.append(TestFrames.frame(2)).join();
      consumer.needsRollBack = true;

      delivery.step(Duration.ZERO);

      assertThat(delivery.appliedOffset()).isZero();
      assertThat(delivery.hasCaughtUp()).isFalse();
      delivery.step(Duration.ZERO);
      assertThat(delivery.awaitVisible(1, Duration.ZERO)).isFalse();
    }
  }

  @Test
  void log_thatCannotBeOpenedAfterARollback_isReadFromTheCheckpointLater() {
    AtomicBoolean isUnavailable = new AtomicBoolean();
    IngestLog flaky =
        new ForwardingLog(log) {
          @Override
          public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
            if (isUnavailable.getAndSet(false)) {
              throw new StorageUnavailableException("cannot open", new IOException());
            }
            return super.openReader(partition, fromOffset, kinds);
          }
        };
    TestLogs.fill(log, 3);

    try (FrameDelivery delivery =
        FrameDelivery.open(
            flaky, 0, consumer, new Checkpoints(log), Duration.ofDays(1), System::nanoTime)) {
      delivery.step(Duration.ZERO);
      consumer.needsRollBack = true;
      isUnavailable.set(true);
      assertThatThrownBy(() -> takeAll(delivery)).isInstanceOf(StorageUnavailableException.class);
      takeAll(delivery);
    }

    assertThat(consumer.taken).containsExactly(0L, 1L, 2L);
  }
}
