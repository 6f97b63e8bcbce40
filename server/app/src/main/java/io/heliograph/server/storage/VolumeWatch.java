package io.heliograph.server.storage;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.time.ServerClock;
import io.heliograph.consumer.SignalStore;
import io.heliograph.ingestlog.LogStatistics;
import io.heliograph.storage.VolumeShares;
import io.heliograph.storage.lifetime.VolumeLimit;
import io.heliograph.storage.remote.SealedUnit;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the stores and the ingest log for the {@link VolumeLimit}, and requests checkpoints
 * before a small log is full. Thread-safe.
 */
public final class VolumeWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeWatch.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final long FLUSHED_BYTES_MIN = 1 << 20;

  /** Measuring visits every partition, so it waits until the free space changes by this part. */
  private static final int CHANGE_DIVISOR = 256;

  private final Storage storage;
  private final ConsumerAgents agents;
  private final VolumeLimit limit;
  private final boolean hasLocalLog;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;
  private long measuredFreeBytes = -1;
  private long flushedLogBytes;

  private VolumeWatch(
      Storage storage,
      ConsumerAgents agents,
      VolumeLimit limit,
      boolean hasLocalLog,
      ServerClock clock) {
    this.storage = storage;
    this.agents = agents;
    this.limit = limit;
    this.hasLocalLog = hasLocalLog;
    // Not at low priority: under load the volume fills fastest.
    this.thread = Thread.ofPlatform().name("volume-watch").daemon().unstarted(() -> run(clock));
  }

  /** Starts the thread. */
  public static VolumeWatch start(
      Storage storage,
      ConsumerAgents agents,
      VolumeLimit limit,
      boolean hasLocalLog,
      ServerClock clock) {
    VolumeWatch watch = new VolumeWatch(storage, agents, limit, hasLocalLog, clock);
    watch.thread.start();
    return watch;
  }

  private void run(ServerClock clock) {
    do {
      try {
        step();
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException e) {
        LOG.error("cannot measure the data directory; retrying", e);
      }
    } while (clock.awaitNextRound(closing, INTERVAL));
  }

  private void step() throws InterruptedException {
    DiskSpace disk = storage.guard().disk();
    long freeBytes = disk.freeBytes();
    long roomBytes = freeBytes - disk.minFreeBytes();
    long logBytes = hasLocalLog ? storage.ingestLog().statistics().bytes() : 0;
    if (disk.isFull()
        || storage.guard().volume().isExceeded()
        || Math.abs(freeBytes - measuredFreeBytes) > roomBytes / CHANGE_DIVISOR) {
      measuredFreeBytes = freeBytes;
      Map<String, List<Long>> localBytes = new HashMap<>();
      storage.signalStores().forEach(it -> localBytes.put(it.signal().label(), localBytes(it)));
      localBytes.put(
          VolumeShares.DIGESTS,
          storage.signalStores().stream().map(it -> it.consumer().digestBytes()).toList());
      limit.update(localBytes, logBytes);
    }
    storage.guard().drops().save();
    if (hasLocalLog && !disk.isExhausted()) {
      releaseLog(roomBytes);
    }
  }

  /**
   * A store holds the log for its whole checkpoint interval, in which a burst can fill a small log
   * or the rest of the disk. A store that lags is not slowed down, because the flush then times out
   * before it requests a checkpoint.
   */
  private void releaseLog(long roomBytes) throws InterruptedException {
    LogStatistics log = storage.ingestLog().statistics();
    flushedLogBytes = Math.min(flushedLogBytes, log.bytes());
    boolean isDue =
        log.bytes() > log.budgetBytes() / 2
            || log.bytes() - flushedLogBytes > Math.max(roomBytes / 2, FLUSHED_BYTES_MIN);
    if (isDue && agents.flush(INTERVAL)) {
      flushedLogBytes = log.bytes();
    }
  }

  /** The size of each tenant's data, without the evicted units. */
  private static List<Long> localBytes(SignalStore store) {
    Map<String, Long> sizes = new HashMap<>();
    store.tenants().forEach(tenant -> sizes.put(tenant, store.sizeBytes(tenant)));
    for (SealedUnit unit : store.sealedStore().sealed()) {
      if (unit.remote().isPresent()) {
        sizes.computeIfPresent(unit.tenant(), (_, size) -> Math.max(0, size - unit.sizeBytes()));
      }
    }
    return List.copyOf(sizes.values());
  }

  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
