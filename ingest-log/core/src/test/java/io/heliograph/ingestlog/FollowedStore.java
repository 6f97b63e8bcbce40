package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.LogConsumerContractTest.OpenStore;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.ingestlog.file.PayloadCompression;
import io.heliograph.ingestlog.retry.JoinedRequests;
import io.heliograph.ingestlog.retry.RequestDigests;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/**
 * A store and the log that it consumes, one frame at a time on the test's thread. Two instances
 * with the same seed receive the same frames at the same times, regardless of faults. The log has
 * its own disk, which never fails, and drops frames that the store has checkpointed.
 */
final class FollowedStore implements AutoCloseable {

  /** Creates a frame from a number and a receive time. */
  interface Frames {
    IngestFrame frame(long number, long receivedUnixNanos);
  }

  private static final Duration TIME_FRAMES = Duration.ofSeconds(10);

  /** Small segments, so that some are dropped. */
  private static final FileIngestLogConfig LOG =
      new FileIngestLogConfig(
          32 << 10,
          1 << 30,
          0,
          4 << 10,
          PayloadCompression.ZSTD,
          Duration.ofSeconds(1),
          Duration.ofMillis(1));

  private final BiFunction<Path, VirtualClock, OpenStore> opening;
  private final Frames frames;
  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-03-01T12:00:00Z"));
  private final SplittableRandom pace;
  private final FaultFileSystem logDisk = FaultFileSystem.create();
  private FaultFileSystem disk = FaultFileSystem.create();
  private FileIngestLog log;
  private OpenStore store;
  private FrameDelivery delivery;
  private SplittableRandom crashes = new SplittableRandom(0);
  private long lastTimeFrame = clock.unixNanos();
  private long next;
  private int logs;
  private final List<IngestFrame> retriable = new ArrayList<>();

  /** The dead-lettered frames. They survive any fault of the store. */
  private final Set<LogPosition> broken = new HashSet<>();

  private final DeadLetterStore deadLetters =
      new DeadLetterStore() {
        @Override
        public Optional<String> find(String consumer, LogPosition position) {
          return broken.contains(position) ? Optional.of("a test") : Optional.empty();
        }

        @Override
        public boolean hasRoom(String consumer) {
          return true;
        }

        @Override
        public void add(String consumer, LogPosition position, IngestFrame frame, Throwable error) {
          broken.add(position);
        }
      };

  /** The offset of the frame that will make the store fail; -1 for none. */
  private long breaking = -1;

  FollowedStore(BiFunction<Path, VirtualClock, OpenStore> opening, Frames frames, long seed) {
    this.opening = opening;
    this.frames = frames;
    this.pace = new SplittableRandom(seed);
    this.log = openLog(0);
    this.store = openStore();
    this.delivery = follow();
  }

  private FileIngestLog openLog(long nextOffset) {
    Path directory = logDisk.path("/log-" + logs++);
    return FileIngestLog.open(
        LOG, directory, nextOffset, new SplittableRandom(logs), System::nanoTime);
  }

  private OpenStore openStore() {
    return opening.apply(disk.path("/store"), clock);
  }

  private FrameDelivery follow() {
    Checkpoints checkpoints = new Checkpoints(log, deadLetters);
    checkpoints.register(consumer());
    return FrameDelivery.open(
        log, 0, breakable(), checkpoints, Duration.ofMillis(100), clock::nanoTime);
  }

  private LogConsumer breakable() {
    return new ForwardingConsumer(consumer()) {
      @Override
      public void apply(IngestFrame frame, LogPosition position) {
        super.apply(frame, position);
        if (position.offset() == breaking) {
          throw new IllegalStateException("a bug that this frame brings to light");
        }
      }
    };
  }

  LogConsumer consumer() {
    return store.consumer();
  }

  VirtualClock clock() {
    return clock;
  }

  /** Advances the clock, appends the next frame, and lets the store catch up. */
  void give() {
    pass(Duration.ofMillis(pace.nextInt(4_000)));
    append(frames.frame(next++, clock.unixNanos()));
    takeAll();
  }

  /**
   * Like {@link #give}, but the frame has a digest, and some earlier frames are retried: before it,
   * or joined with it.
   */
  void giveWithRetries(SplittableRandom random) {
    pass(Duration.ofMillis(pace.nextInt(4_000)));
    IngestFrame frame = frames.frame(next++, clock.unixNanos());
    if (frame.kind().isExport()) {
      frame = RequestDigests.stamp(frame, next);
    }
    if (frame.requestId() != null) {
      retriable.add(frame);
    }
    append(withRetries(frame, random));
    takeAll();
  }

  private IngestFrame withRetries(IngestFrame frame, SplittableRandom random) {
    List<IngestFrame> joined = new ArrayList<>(List.of(frame));
    for (int left = retriable.isEmpty() ? 0 : random.nextInt(4); left > 0; left--) {
      IngestFrame retry =
          retriable.get(random.nextInt(retriable.size())).receivedAt(clock.unixNanos());
      if (retry.kind().isExport()
          && retry.kind() == frame.kind()
          && retry.tenant().equals(frame.tenant())
          && retry.formatVersion() == frame.formatVersion()) {
        joined.add(random.nextInt(joined.size() + 1), retry);
      } else {
        append(retry);
      }
    }
    return JoinedRequests.join(joined);
  }

  /** Routes later frames to 1, 2 or 5 lanes, always or only while their tenant is busy. */
  void changeLanes(SplittableRandom random) {
    int lanes = List.of(1, 2, 5).get(random.nextInt(3));
    append(Lanes.frame(lanes, 1_024L * random.nextInt(3), clock.unixNanos()));
  }

  /** Advances the clock as {@link #give} does, but appends no frame. */
  void giveNothing() {
    pass(Duration.ofMillis(pace.nextInt(4_000)));
    next++;
    append(TimeFrames.frame(clock.instant()));
    takeAll();
  }

  /** The store throws after applying the next frame, which is not delivered again. */
  void giveAndBreak() {
    pass(Duration.ofMillis(pace.nextInt(4_000)));
    breaking = log.endOffset(0);
    append(frames.frame(next++, clock.unixNanos()));
    takeAll();
  }

  void pass(Duration time) {
    clock.advance(time);
    if (clock.unixNanos() - lastTimeFrame >= TIME_FRAMES.toNanos()) {
      lastTimeFrame = clock.unixNanos();
      append(TimeFrames.frame(clock.instant()));
    }
  }

  private void append(IngestFrame frame) {
    assertThat(log.append(frame).join()).isInstanceOf(AppendResult.Appended.class);
  }

  private void takeAll() {
    while (delivery.appliedOffset() < log.endOffset(0)) {
      try {
        delivery.step(Duration.ZERO);
      } catch (RuntimeException e) {
        requireCrash(e);
        recover();
      }
    }
  }

  private void requireCrash(RuntimeException error) {
    if (!disk.hasCrashed()) {
      throw error;
    }
  }

  /** Schedules a crash after a number of disk changes. */
  void crashWithin(int operations, SplittableRandom random) {
    crashes = random;
    disk.failOperation(disk.operations() + operations, DiskFault.CRASH);
  }

  /** Disables further crashes. */
  void survive() {
    disk.clearFaults();
    if (disk.hasCrashed()) {
      recover();
    }
  }

  private void recover() {
    closeCrashed();
    disk = crashes.nextBoolean() ? disk.processKill() : disk.powerLoss(crashes.nextLong());
    store = openStore();
    delivery = follow();
  }

  private void closeCrashed() {
    delivery.close();
    try {
      store.close();
    } catch (RuntimeException e) {
      requireCrash(e);
    }
  }

  /**
   * The committed offset is available before the store is attached to the log; dead-lettered frames
   * rely on this.
   */
  void reopen() {
    long committed = consumer().checkpointedOffset(0);
    delivery.close();
    store.close();
    store = openStore();
    assertThat(consumer().checkpointedOffset(0)).isGreaterThanOrEqualTo(committed);
    delivery = follow();
  }

  /** Checkpoints all applied frames. */
  void checkpoint() {
    long end = delivery.appliedOffset();
    for (int i = 0; consumer().checkpointedOffset(0) < end; i++) {
      assertThat(i).as("checkpoints until one says %s", end).isLessThan(100);
      consumer().checkpoint(0, end);
      consumer().tick(0, end);
    }
  }

  /** The log is lost; the next one is empty. */
  void replaceLog() {
    delivery.close();
    store.close();
    log.close();
    store = openStore();
    log = openLog(consumer().passedOffset(0));
    delivery = follow();
  }

  /** Replaces the log while the store stays open. */
  void replaceLogAlone() {
    delivery.close();
    log.close();
    log = openLog(Math.max(1, consumer().passedOffset(0)));
    delivery = follow();
  }

  /** Log and store are stopped and started again. */
  void restart() {
    delivery.close();
    log.close();
    store.close();
    store = openStore();
    logs--;
    log = openLog(consumer().passedOffset(0));
    delivery = follow();
  }

  Object content() {
    takeAll();
    consumer().publish(0, delivery.appliedOffset());
    return store.content();
  }

  List<String> missing(long startUnixNanos, long endUnixNanos) {
    takeAll();
    consumer().publish(0, delivery.appliedOffset());
    return store.missing(startUnixNanos, endUnixNanos);
  }

  @Override
  public void close() {
    closeCrashed();
    log.close();
  }
}
