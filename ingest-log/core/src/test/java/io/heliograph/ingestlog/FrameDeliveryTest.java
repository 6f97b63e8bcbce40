package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FrameDeliveryTest {

  private static final Duration TICK = Duration.ofMillis(100);

  private final VirtualClock clock = new VirtualClock(Instant.EPOCH);
  private final FileIngestLog log =
      FileIngestLog.open(
          FileIngestLogConfig.DEFAULT,
          FaultFileSystem.create().path("/log"),
          0,
          new SplittableRandom(1),
          System::nanoTime);
  private final Calls calls = new Calls();
  private final FrameDelivery delivery =
      FrameDelivery.open(log, 0, calls, new Checkpoints(log), TICK, clock::nanoTime);

  /** Records its calls, and rejects frames on demand. */
  private static final class Calls implements LogConsumer {

    private final List<String> made = new ArrayList<>();
    private boolean rejects;

    @Override
    public String name() {
      return "calls";
    }

    @Override
    public Set<FrameKind> kinds() {
      return Set.of(FrameKind.values());
    }

    @Override
    public long checkpointedOffset(int partition) {
      return 0;
    }

    @Override
    public long passedOffset(int partition) {
      return 0;
    }

    @Override
    public void behind(int partition, long endOffset, String why) {
      make("behind " + endOffset);
    }

    @Override
    public void apply(IngestFrame frame, LogPosition position) {
      make("apply " + position.offset());
    }

    @Override
    public void tick(int partition, long appliedOffset) {
      make("tick " + appliedOffset);
    }

    @Override
    public void publish(int partition, long appliedOffset) {
      make("publish " + appliedOffset);
    }

    @Override
    public void checkpoint(int partition, long appliedOffset) {
      make("checkpoint " + appliedOffset);
    }

    private void make(String call) {
      made.add(call);
      if (rejects) {
        throw new CapacityExceededException("room: 0 (expected: > 0)");
      }
    }
  }

  @AfterEach
  void close() {
    delivery.close();
    log.close();
  }

  private void append(int count) {
    for (int id = 0; id < count; id++) {
      assertThat(log.append(TestFrames.frame(id)).join()).isInstanceOf(AppendResult.Appended.class);
    }
  }

  private void step() {
    delivery.step(Duration.ZERO);
  }

  @Test
  void step_deliversOneFrame_andTicksWhenDue() {
    append(2);
    step();
    clock.advance(TICK);
    step();
    step();
    step();
    assertThat(calls.made).containsExactly("apply 0", "tick 1", "apply 1");
    assertThat(delivery.appliedOffset()).isEqualTo(2);
  }

  @Test
  void step_publishesOnce_whenACallerWaits() throws InterruptedException {
    append(3);
    step();
    step();
    assertThat(delivery.awaitVisible(1, Duration.ZERO)).isFalse();
    assertThat(delivery.awaitVisible(2, Duration.ZERO)).isFalse();
    step();
    assertThat(calls.made).containsExactly("apply 0", "apply 1", "publish 2", "apply 2");
    assertThat(delivery.awaitVisible(2, Duration.ZERO)).isTrue();
    step();
    assertThat(calls.made).hasSize(4);
  }

  @Test
  void step_checkpointsOnce_whenACallerWaits() {
    append(2);
    step();
    delivery.wantCheckpoint();
    step();
    step();
    assertThat(calls.made).containsExactly("apply 0", "checkpoint 1", "apply 1");
  }

  @Test
  void consumer_behindTheLog_getsAGap_andShowsItsDataOnceThatIsApplied() {
    append(2);
    Calls later = new Calls();
    try (FrameDelivery replay =
        FrameDelivery.open(log, 0, later, new Checkpoints(log), TICK, clock::nanoTime)) {
      append(1);
      replay.step(Duration.ZERO);
      assertThat(replay.hasCaughtUp()).isFalse();
      replay.step(Duration.ZERO);
      assertThat(replay.hasCaughtUp()).isTrue();
      replay.step(Duration.ZERO);
    }
    assertThat(later.made)
        .containsExactly("behind 2", "apply 0", "apply 1", "publish 2", "apply 2");
    assertThat(delivery.hasCaughtUp()).isTrue();
  }

  @Test
  void publish_thatFails_isRetried() throws InterruptedException {
    append(1);
    step();
    assertThat(delivery.awaitVisible(1, Duration.ZERO)).isFalse();
    calls.rejects = true;
    assertThatThrownBy(this::step).isInstanceOf(CapacityExceededException.class);
    assertThat(delivery.awaitVisible(1, Duration.ZERO)).isFalse();
    calls.rejects = false;
    step();
    assertThat(delivery.awaitVisible(1, Duration.ZERO)).isTrue();
    assertThat(calls.made).containsExactly("apply 0", "publish 1", "publish 1");
  }

  @Test
  void step_thatFails_isRetried() {
    append(2);
    step();
    calls.rejects = true;
    assertThatThrownBy(this::step).isInstanceOf(CapacityExceededException.class);
    assertThat(delivery.appliedOffset()).isEqualTo(1);
    assertThat(delivery.position()).isEqualTo(new LogPosition(0, 1));
    calls.rejects = false;
    step();
    assertThat(calls.made).containsExactly("apply 0", "apply 1", "apply 1");
    assertThat(delivery.appliedOffset()).isEqualTo(2);
  }

  @Test
  void step_thatTicks_keepsTheRejectedFrame() {
    append(1);
    calls.rejects = true;
    assertThatThrownBy(this::step).isInstanceOf(CapacityExceededException.class);
    calls.rejects = false;
    clock.advance(TICK);
    step();
    assertThat(delivery.holdsFrame()).isTrue();
    step();
    assertThat(delivery.holdsFrame()).isFalse();
    assertThat(calls.made).containsExactly("apply 0", "tick 0", "apply 0");
  }

  @Test
  void tick_thatFails_isRetriedBeforeTheNextFrame() {
    append(1);
    clock.advance(TICK);
    calls.rejects = true;
    assertThatThrownBy(this::step).isInstanceOf(CapacityExceededException.class);
    calls.rejects = false;
    step();
    step();
    assertThat(calls.made).containsExactly("tick 0", "tick 0", "apply 0");
  }

  @Test
  void task_runsBetweenTwoFrames_unlessItIsWithdrawn() {
    Runnable kept = () -> calls.made.add("kept");
    Runnable withdrawn = () -> calls.made.add("withdrawn");
    append(2);
    step();
    delivery.submit(withdrawn);
    delivery.submit(kept);

    assertThat(delivery.withdraw(withdrawn)).isTrue();
    step();

    assertThat(delivery.withdraw(kept)).isFalse();
    assertThat(calls.made).containsExactly("apply 0", "kept", "apply 1");
  }

  @Test
  void lag_beforeTheFirstRead_isTheTimeSinceTheStart() {
    clock.advance(Duration.ofSeconds(100));
    append(1);

    try (FrameDelivery later =
        FrameDelivery.open(log, 0, calls, new Checkpoints(log), TICK, clock::nanoTime)) {
      clock.advance(Duration.ofSeconds(3));

      assertThat(later.lag(0)).hasSeconds(3);
    }
  }

  @Test
  void frames_thatAreNotApplied_areNeverReportedAsVisible() throws InterruptedException {
    append(1);

    assertThat(delivery.awaitVisible(1, Duration.ZERO)).isFalse();
    step();
    step();

    assertThat(calls.made).containsExactly("apply 0");
  }

  @Test
  void consumer_withoutDeadLettersOrRollback_usesDefaultsThatLoseNothing() {
    assertThat(DeadLetterStore.NONE.hasRoom("calls")).isFalse();
    assertThatThrownBy(calls::rollBack).isInstanceOf(UnsupportedOperationException.class);
    assertThat(calls.duplicates()).isZero();
  }

  @Test
  void consumer_learnsTheLogsIdentity_beforeItsCheckpointIsRead() {
    append(2);
    SnapshotStore store = new SnapshotStore(FaultFileSystem.create().path("/store"));
    List<UUID> followed = new ArrayList<>();
    LogConsumer startingLate =
        new ForwardingConsumer(store) {
          @Override
          public void follow(UUID incarnation, int partition, long startOffset) {
            followed.add(incarnation);
            super.follow(incarnation, partition, 1);
          }
        };

    try (FrameDelivery late =
        FrameDelivery.open(log, 0, startingLate, new Checkpoints(log), TICK, clock::nanoTime)) {
      assertThat(followed).containsExactly(log.incarnation());
      assertThat(late.appliedOffset()).isOne();
    }
  }
}
