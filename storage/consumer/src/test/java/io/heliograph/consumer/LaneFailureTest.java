package io.heliograph.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.ingestlog.Checkpoints;
import io.heliograph.ingestlog.DeadLetterStore;
import io.heliograph.ingestlog.FrameDelivery;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.ingestlog.file.PayloadCompression;
import io.heliograph.storage.Retention;
import io.heliograph.storage.engine.LanePart;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.engine.stripe.StripeRows;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.storage.view.LiveSource;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A late failure in an indexing worker is attributed to the frame that caused it. */
@Timeout(120)
class LaneFailureTest {

  private static final int FRAMES = 40;
  private static final long BREAKING = 17;

  private static final PageStoreConfig CONFIG =
      new PageStoreConfig(
          Duration.ofHours(1),
          1 << 20,
          Duration.ofHours(1),
          1 << 20,
          Duration.ofHours(1),
          1 << 20,
          Retention.UNLIMITED,
          1,
          PageStoreConfig.SAMPLE_ROWS);

  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-03-01T12:00:00Z"));
  private final FaultFileSystem disk = FaultFileSystem.create();
  private final Set<Long> added = ConcurrentHashMap.newKeySet();
  private final List<Long> deadLettered = new ArrayList<>();

  @Test
  void frame_thatBreaksALane_isTheOnlyOneDeadLettered() {
    try (ExecutorService threads = Executors.newFixedThreadPool(2);
        FileIngestLog log = openLog();
        PageStoreConsumer<NoRows> consumer = openStore(threads)) {
      log.append(Lanes.frame(5, clock.unixNanos())).join();
      for (int i = 1; i < FRAMES; i++) {
        log.append(new IngestFrame(Signal.LOGS, "a", clock.unixNanos(), 1, new byte[1], 0, 1))
            .join();
      }
      Checkpoints checkpoints = new Checkpoints(log, new RecordingDeadLetters());
      checkpoints.register(consumer);
      try (FrameDelivery delivery =
          FrameDelivery.open(log, 0, consumer, checkpoints, Duration.ofHours(1), clock::nanoTime)) {
        while (!delivery.hasCaughtUp()) {
          delivery.step(Duration.ZERO);
        }
      }

      assertThat(deadLettered).containsExactly(BREAKING);
      assertThat(added).hasSize(FRAMES - 2).doesNotContain(BREAKING);
    }
  }

  @Test
  void invalidLaneCount_isCounted_andChangesNothing() {
    try (ExecutorService threads = Executors.newFixedThreadPool(2);
        PageStoreConsumer<NoRows> consumer = openStore(threads)) {
      consumer.apply(Lanes.frame(2, 0), new LogPosition(0, 0));
      consumer.apply(Lanes.frame(0, 0), new LogPosition(0, 1));
      consumer.apply(Lanes.frame(65, 0), new LogPosition(0, 2));
      consumer.apply(Lanes.frame(3, 0).withPayload(new byte[0], 0, 0), new LogPosition(0, 3));

      assertThat(consumer.store().laneRule().count()).isEqualTo(2);
      assertThat(consumer.omitted()).isEqualTo(Map.of("unknown_format", 3L));
    }
  }

  private FileIngestLog openLog() {
    FileIngestLogConfig config =
        new FileIngestLogConfig(
            32 << 10,
            1 << 30,
            0,
            4 << 10,
            PayloadCompression.NONE,
            Duration.ofSeconds(1),
            Duration.ofMillis(1));
    return FileIngestLog.open(
        config, disk.path("/log"), 0, new SplittableRandom(1), System::nanoTime);
  }

  private PageStoreConsumer<NoRows> openStore(ExecutorService threads) {
    return PageStoreConsumer.open(
        Signal.LOGS,
        disk.path("/store"),
        CONFIG,
        new PageStoreEnvironment(
            clock,
            clock::nanoTime,
            new MemoryBudget(1 << 20),
            LaneThreads.ofPools(threads, threads, 5),
            1,
            RemoteObjects.NONE),
        new FragileIntake());
  }

  private final class FragileIntake implements PageStoreConsumer.Intake<NoRows> {

    @Override
    public NoRows newRows(int worker) {
      return new NoRows();
    }

    @Override
    public List<LanePart<NoRows>> distribute(
        IngestFrame frame, LogPosition position, int lanes, FrameReader reader) {
      long offset = position.offset();
      return List.of(new LanePart<>((int) (offset % lanes), 1, stripe -> add(offset)));
    }

    private void add(long offset) {
      if (offset == BREAKING) {
        throw new IllegalStateException("a bug that this frame brings to light");
      }
      added.add(offset);
    }

    @Override
    public PageEdit deletion(RowDeletion deletion) {
      throw new IllegalArgumentException("deletion (expected: none)");
    }
  }

  private final class RecordingDeadLetters implements DeadLetterStore {

    @Override
    public Optional<String> find(String consumer, LogPosition position) {
      return deadLettered.contains(position.offset()) ? Optional.of("a test") : Optional.empty();
    }

    @Override
    public boolean hasRoom(String consumer) {
      return deadLettered.size() < FRAMES;
    }

    @Override
    public void add(String consumer, LogPosition position, IngestFrame frame, Throwable error) {
      deadLettered.add(position.offset());
    }
  }

  private static final class NoRows implements StripeRows {

    @Override
    public int rowCount() {
      return 0;
    }

    @Override
    public long sizeBytes() {
      return 0;
    }

    @Override
    public List<LiveSource> snapshot() {
      return List.of();
    }

    @Override
    public void cut(PageSink sink) {}

    @Override
    public void clear() {}

    @Override
    public void close() {}
  }
}
