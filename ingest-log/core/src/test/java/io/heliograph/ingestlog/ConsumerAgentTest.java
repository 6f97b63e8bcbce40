package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.ingestlog.file.PayloadCompression;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.fs.FileOperation.Kind;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConsumerAgentTest {

  private static final Duration LONG = Duration.ofSeconds(30);

  private static final ConsumerAgent.Options FAST =
      new ConsumerAgent.Options(Duration.ofMillis(1), Duration.ofMillis(1));

  /** No tick ends a wait for frames. */
  private static final ConsumerAgent.Options IDLE =
      new ConsumerAgent.Options(Duration.ofDays(1), Duration.ofMillis(1));

  private final FaultFileSystem disk = FaultFileSystem.create();
  private final FileIngestLog log =
      FileIngestLog.open(
          new FileIngestLogConfig(
              16_384, 1 << 30, 0, 4_096, PayloadCompression.NONE, LONG, Duration.ofMillis(1)),
          disk.path("/log"),
          0,
          new SplittableRandom(1),
          System::nanoTime);

  private final Checkpoints checkpoints = new Checkpoints(log);
  private final List<ConsumerAgent> agents = new ArrayList<>();

  @AfterEach
  void close() {
    agents.forEach(ConsumerAgent::close);
    log.close();
  }

  /** Records the frames that it receives. */
  private static class Recorder implements LogConsumer {

    private final Set<FrameKind> signals;
    private final List<Long> applied = new ArrayList<>();
    private final CountDownLatch ticked = new CountDownLatch(3);
    private volatile long checkpointed;
    private volatile long published;

    Recorder(FrameKind... signals) {
      this.signals = Set.of(signals);
    }

    @Override
    public String name() {
      return "recorder";
    }

    @Override
    public Set<FrameKind> kinds() {
      return signals;
    }

    @Override
    public long checkpointedOffset(int partition) {
      return checkpointed;
    }

    @Override
    public long passedOffset(int partition) {
      return 0;
    }

    @Override
    public void apply(IngestFrame frame, LogPosition position) {
      applied.add(TestFrames.idOf(frame));
    }

    @Override
    public void tick(int partition, long appliedOffset) {
      ticked.countDown();
    }

    @Override
    public void publish(int partition, long appliedOffset) {
      published = appliedOffset;
    }
  }

  private ConsumerAgent start(LogConsumer consumer) {
    return start(consumer, FAST);
  }

  private ConsumerAgent start(LogConsumer consumer, ConsumerAgent.Options options) {
    checkpoints.register(consumer);
    ConsumerAgent agent =
        ConsumerAgent.start(log, 0, consumer, checkpoints, options, System::nanoTime);
    agents.add(agent);
    return agent;
  }

  private void append(int from, int to) {
    for (int id = from; id < to; id++) {
      assertThat(log.append(TestFrames.frame(id)).join()).isInstanceOf(AppendResult.Appended.class);
    }
  }

  @Test
  void agent_appliesItsSignals_inOrder_fromTheCheckpoint() throws InterruptedException {
    append(0, 20);
    Recorder recorder = new Recorder(FrameKind.TRACES, FrameKind.METRICS);
    recorder.checkpointed = 9;
    ConsumerAgent agent = start(recorder);
    append(20, 30);
    assertThat(agent.awaitApplied(log.endOffset(0), LONG)).isTrue();
    assertThat(agent.appliedOffset()).isEqualTo(30);
    agent.close();
    assertThat(recorder.applied)
        .containsExactly(9L, 11L, 12L, 14L, 15L, 17L, 18L, 20L, 21L, 23L, 24L, 26L, 27L, 29L);
    assertThat(agent.state()).isInstanceOf(AgentState.Closed.class);
  }

  @Test
  void agent_idle_ticks() throws InterruptedException {
    Recorder recorder = new Recorder(FrameKind.LOGS);
    start(recorder);
    assertThat(recorder.ticked.await(30, TimeUnit.SECONDS)).isTrue();
  }

  /** The last frames are of other signals, and no tick will come. */
  @Test
  void awaitApplied_whileTheLogIsIdle_publishesFrames() throws InterruptedException {
    Recorder recorder = new Recorder(TestFrames.frame(0).kind());
    ConsumerAgent agent = start(recorder, IDLE);
    for (int end = 3; end <= 30; end += 3) {
      append(end - 3, end);
      assertThat(agent.awaitApplied(end, LONG)).isTrue();
      assertThat(recorder.published).isEqualTo(end);
    }
  }

  @Test
  void awaitApplied_beyondTheEnd_timesOut() throws InterruptedException {
    ConsumerAgent agent = start(new Recorder(FrameKind.LOGS));
    assertThat(agent.awaitApplied(1, Duration.ofMillis(5))).isFalse();
  }

  @Test
  void bug_stopsItsAgentAlone_andIsReportedWithItsFrame() throws InterruptedException {
    IllegalStateException bug = new IllegalStateException("bug");
    Recorder healthy = new Recorder(FrameKind.values());
    ConsumerAgent broken =
        start(
            new Recorder(FrameKind.values()) {
              @Override
              public void apply(IngestFrame frame, LogPosition position) {
                if (position.offset() == 5) {
                  throw bug;
                }
              }
            });
    ConsumerAgent other = start(healthy);
    append(0, 10);
    assertThat(other.awaitApplied(10, LONG)).isTrue();
    assertThat(broken.awaitApplied(10, LONG)).as("returns before the time-out").isFalse();
    assertThat(broken.state()).isEqualTo(new AgentState.Failed(new LogPosition(0, 5), bug));
    assertThat(broken.appliedOffset()).isEqualTo(5);
    assertThat(other.state()).isInstanceOf(AgentState.Running.class);
  }

  @Test
  void storageFailure_isRetriedWithTheSameFrame() throws InterruptedException {
    List<Long> tried = new ArrayList<>();
    CountDownLatch stalledThrice = new CountDownLatch(3);
    CountDownLatch goOn = new CountDownLatch(1);
    ConsumerAgent agent =
        start(
            new Recorder(FrameKind.values()) {
              @Override
              public void apply(IngestFrame frame, LogPosition position) {
                tried.add(TestFrames.idOf(frame));
                if (position.offset() == 2 && goOn.getCount() > 0) {
                  stalledThrice.countDown();
                  throw new CapacityExceededException("memory: full (expected: room)");
                }
              }
            });
    append(0, 4);
    assertThat(stalledThrice.await(30, TimeUnit.SECONDS)).isTrue();
    assertThat(agent.state()).isInstanceOf(AgentState.Stalled.class);
    assertThat(((AgentState.Stalled) agent.state()).position()).isEqualTo(new LogPosition(0, 2));
    long later = TestFrames.frame(2).receivedUnixNanos() + LONG.toNanos();
    assertThat(agent.lag(later)).isEqualTo(LONG);
    goOn.countDown();
    assertThat(agent.awaitApplied(4, LONG)).isTrue();
    assertThat(agent.lag(later)).isZero();
    agent.close();
    assertThat(tried.stream().distinct()).containsExactly(0L, 1L, 2L, 3L);
  }

  /** A reader of a Kafka topic returns nothing when a fetch takes longer than a poll. */
  @Test
  void lag_duringABacklog_survivesReadsWithoutAFrame() {
    AtomicBoolean isFetchSlow = new AtomicBoolean();
    IngestLog slow =
        new ForwardingLog(log) {
          @Override
          public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
            LogReader reader = super.openReader(partition, fromOffset, kinds);
            return Reflection.newProxy(
                LogReader.class,
                (_, method, arguments) ->
                    isFetchSlow.get() && method.getName().equals("poll")
                        ? LogEntry.Nothing.NOTHING
                        : method.invoke(reader, arguments));
          }
        };
    AtomicLong nanos = new AtomicLong();
    Recorder consumer = new Recorder(FrameKind.values());
    checkpoints.register(consumer);
    append(0, 2);
    long later = TestFrames.frame(0).receivedUnixNanos() + LONG.toNanos();
    try (FrameDelivery delivery =
        FrameDelivery.open(slow, 0, consumer, checkpoints, LONG, nanos::get)) {
      delivery.step(Duration.ZERO);
      isFetchSlow.set(true);
      delivery.step(Duration.ZERO);
      assertThat(delivery.lag(later)).isEqualTo(LONG);

      isFetchSlow.set(false);
      delivery.step(Duration.ZERO);
      delivery.step(Duration.ZERO);
      assertThat(delivery.lag(later)).isZero();

      append(2, 3);
      nanos.addAndGet(Duration.ofSeconds(9).toNanos());
      assertThat(delivery.lag(later)).as("while a checkpoint prevents reads").hasSeconds(9);
    }
  }

  @Test
  void agent_stalled_canBeClosed() throws InterruptedException {
    CountDownLatch tried = new CountDownLatch(1);
    ConsumerAgent agent =
        start(
            new Recorder(FrameKind.values()) {
              @Override
              public void apply(IngestFrame frame, LogPosition position) {
                tried.countDown();
                throw new CapacityExceededException("memory: full (expected: room)");
              }
            });
    append(0, 1);
    assertThat(tried.await(30, TimeUnit.SECONDS)).isTrue();
    agent.close();
    assertThat(agent.appliedOffset()).isZero();
  }

  @Test
  void consumer_aheadOfTheLog_isNotStarted() {
    Recorder recorder = new Recorder(FrameKind.LOGS);
    recorder.checkpointed = 1;
    assertThatThrownBy(() -> start(recorder)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void log_isTruncated_onlyBelowTheLowestCheckpoint() throws InterruptedException {
    Recorder slow = new Recorder(FrameKind.TRACES);
    CountDownLatch checkpointedAll = new CountDownLatch(1);
    Recorder quick =
        new Recorder(FrameKind.LOGS) {
          @Override
          public void tick(int partition, long appliedOffset) {
            super.checkpointed = appliedOffset;
            if (appliedOffset == 60) {
              checkpointedAll.countDown();
            }
          }
        };
    ConsumerAgent agent = start(quick);
    start(slow);
    append(0, 60);
    assertThat(checkpointedAll.await(30, TimeUnit.SECONDS)).isTrue();
    assertThat(log.startOffset(0)).isZero();

    slow.checkpointed = 40;
    assertThat(checkpoints.neededOffset(0)).isLessThanOrEqualTo(40);
    checkpoints.truncate(0);
    agent.close();
    assertThat(log.startOffset(0)).isBetween(1L, 40L);
  }

  @Test
  void truncatedFrames_areReportedAsMissing() throws InterruptedException {
    append(0, 60);
    log.truncateBefore(0, 40);
    long start = log.startOffset(0);
    assertThat(start).isPositive();
    List<LogEntry.Gap> gaps = new ArrayList<>();
    ConsumerAgent agent =
        start(
            new Recorder(FrameKind.LOGS) {
              @Override
              public void missing(LogEntry.Gap gap) {
                gaps.add(gap);
              }
            });
    assertThat(agent.awaitApplied(60, LONG)).isTrue();
    agent.close();
    assertThat(gaps).hasSize(1);
    assertThat(gaps.getFirst().toOffset()).isEqualTo(start);
    assertThat(gaps.getFirst().reason()).isEqualTo(LogEntry.GapReason.TRUNCATED);
  }

  private ConsumerAgent startWith(StoreSnapshot snapshot) {
    return start(
        new Recorder(FrameKind.LOGS) {
          @Override
          public StoreSnapshot snapshot(FileLinks links) {
            return snapshot;
          }
        },
        IDLE);
  }

  private void snapshot(ConsumerAgent agent, Duration maxWait)
      throws IOException, InterruptedException {
    agent.snapshot(new FileLinks(disk.path("/store"), disk.path("/snapshot")), maxWait);
  }

  @Test
  void snapshot_isCapturedOnTheConsumersThread_andRepeatedIfAFileWasReplaced() throws Exception {
    List<String> steps = new ArrayList<>();
    ConsumerAgent agent =
        startWith(
            new StoreSnapshot() {
              @Override
              public void prepare() {
                steps.add("prepare");
              }

              @Override
              public void capture() throws IOException {
                steps.add(Thread.currentThread().getName());
                if (steps.size() == 2) {
                  throw new NoSuchFileException("replaced");
                }
              }

              @Override
              public void finish() {
                steps.add("finish");
              }
            });

    snapshot(agent, LONG);

    assertThat(steps)
        .containsExactly(
            "prepare", "consumer-recorder-0", "prepare", "consumer-recorder-0", "finish");
  }

  @Test
  void snapshot_ofACorruptStore_fails_andTheAgentContinues() throws InterruptedException {
    CorruptFileException corrupt =
        new CorruptFileException(disk.path("/page"), 0, "checksum mismatch");
    ConsumerAgent agent =
        startWith(
            new StoreSnapshot() {
              @Override
              public void capture() {
                throw corrupt;
              }
            });

    assertThatThrownBy(() -> snapshot(agent, LONG)).isSameAs(corrupt);

    append(0, 2);
    assertThat(agent.awaitApplied(2, LONG)).isTrue();
  }

  @Test
  void snapshot_thatTheAgentDoesNotStart_timesOut() {
    ConsumerAgent agent = startWith(new StoreSnapshot() {});
    agent.close();

    assertThatIOException()
        .isThrownBy(() -> snapshot(agent, Duration.ofMillis(1)))
        .withMessageStartingWith("recorder: snapshot timed out");
  }

  @Test
  void agent_reportsItsReplay_andTheStateOfItsConsumer() throws InterruptedException {
    append(0, 3);
    CountDownLatch replay = new CountDownLatch(1);
    Recorder recorder =
        new Recorder(FrameKind.values()) {
          @Override
          public void apply(IngestFrame frame, LogPosition position) {
            Uninterruptibles.awaitUninterruptibly(replay);
          }
        };
    recorder.checkpointed = 2;
    ConsumerAgent agent = start(recorder);

    boolean hadCaughtUp = agent.hasCaughtUp();
    replay.countDown();

    assertThat(hadCaughtUp).isFalse();
    assertThat(agent.awaitApplied(3, LONG)).isTrue();
    assertThat(agent.hasCaughtUp()).isTrue();
    assertThat(agent.checkpointedOffset()).isEqualTo(2);
    assertThat(agent.replayedDeletions("tenant")).isCompleted();
    assertThat(ConsumerAgent.behindWarning(agent.name())).startsWith("recorder may be missing");
  }

  @Test
  void checkpoint_thatIsWanted_startsWhileTheLogIsIdle() throws InterruptedException {
    Semaphore checkpoint = new Semaphore(0);
    ConsumerAgent agent =
        start(
            new Recorder(FrameKind.LOGS) {
              @Override
              public void checkpoint(int partition, long appliedOffset) {
                checkpoint.release();
              }
            },
            IDLE);

    agent.wantCheckpoint();

    assertThat(checkpoint.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void agent_isStalledWhileTheLogIsUnreadable_alsoBetweenTwoReads_andThenRuns()
      throws InterruptedException {
    append(0, 1);
    disk.failWhen(operation -> operation.kind() == Kind.READ, DiskFault.IO_ERROR);
    Semaphore ticks = new Semaphore(0);
    List<AgentState> atReads = new CopyOnWriteArrayList<>();
    ConsumerAgent agent =
        start(
            new Recorder(FrameKind.values()) {
              @Override
              public void tick(int partition, long appliedOffset) {
                ticks.release();
              }
            });
    disk.observe(_ -> atReads.add(agent.state()));
    while (atReads.size() < 4) {
      assertThat(ticks.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    }
    assertThat(List.copyOf(atReads).subList(1, 4)).allMatch(AgentState.Stalled.class::isInstance);

    disk.clearFaults();

    assertThat(agent.awaitApplied(1, LONG)).isTrue();
    ticks.drainPermits();
    assertThat(ticks.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    assertThat(agent.state()).isInstanceOf(AgentState.Running.class);
  }

  @Test
  void tick_deletesTheFramesThatAreCheckpointed() {
    append(0, 60);
    Recorder recorder = new Recorder(FrameKind.LOGS);
    recorder.checkpointed = 40;
    checkpoints.register(recorder);

    try (FrameDelivery delivery =
        FrameDelivery.open(log, 0, recorder, checkpoints, Duration.ZERO, () -> 0)) {
      delivery.step(Duration.ZERO);
    }

    assertThat(log.startOffset(0)).isBetween(1L, 40L);
  }
}
