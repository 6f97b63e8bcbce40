package io.heliograph.server.storage;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.time.GuardedClock;
import io.heliograph.base.time.ServerClock;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.storage.page.ColumnCache;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/**
 * Checks the machine's clock and free disk space once a second, and expires the column cache.
 * Thread-safe.
 */
public final class HostWatch implements AutoCloseable {

  private static final Duration CACHE_EXPIRY_INTERVAL = Duration.ofSeconds(10);

  private final ServerClock serverClock;
  private final GuardedClock clock;
  private final DiskSpace disk;
  private final ClockWatch clockWatch;
  private final ReserveFile reserve;
  private final boolean isCacheSizeAuto;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofVirtual().name("host-watch").unstarted(this::run);
  private volatile Supplier<List<Long>> peerClocks = List::of;
  private volatile ColumnCache columnCache = ColumnCache.NONE;
  private volatile long freeBytes;

  /** Reads the last known time, and frees the reserved disk space if the disk is full. */
  public HostWatch(Settings settings, Path root, ServerClock serverClock) throws IOException {
    this.serverClock = serverClock;
    Duration delay = settings.duration(ConfigKey.RETENTION_DELAY);
    isCacheSizeAuto = settings.isAuto(ConfigKey.QUERY_COLUMN_CACHE_SIZE);
    clock = new GuardedClock(serverClock, serverClock::nanoTime, delay);
    disk = DiskSpace.of(root, VolumeSettings.of(settings).minFreeBytes());
    clockWatch = new ClockWatch(clock, root.resolve("clock"), delay);
    reserve = new ReserveFile(root.resolve("reserve"), disk);
    if (disk.isExhausted()) {
      reserve.step();
    }
    freeBytes = disk.freeBytes();
  }

  public GuardedClock clock() {
    return clock;
  }

  public DiskSpace disk() {
    return disk;
  }

  /** The free space as of the last check, for callers that must not wait for the file system. */
  public DiskSpace publishedDisk() {
    return new DiskSpace(() -> freeBytes, disk.minFreeBytes());
  }

  /** Starts the thread. Call this before the stores receive frames. */
  public void start(Storage storage) {
    clockWatch.resumeIfUnknown(storage.metrics().checkpointedUnixNanos());
    clockWatch.step();
    columnCache = storage.columnCache();
    thread.start();
  }

  /** Sets the source of the other servers' wall clocks, which are used to check the local clock. */
  public void follow(Supplier<List<Long>> clocks) {
    peerClocks = clocks;
  }

  private void run() {
    long seconds = 0;
    ColumnCacheShare share = new ColumnCacheShare(isCacheSizeAuto ? columnCache : ColumnCache.NONE);
    do {
      clock.peers(peerClocks.get());
      clockWatch.step();
      reserve.step();
      freeBytes = disk.freeBytes();
      if (++seconds % CACHE_EXPIRY_INTERVAL.toSeconds() == 0) {
        columnCache.expire(CACHE_EXPIRY_INTERVAL);
      }
      share.step();
    } while (serverClock.awaitNextRound(closing, Duration.ofSeconds(1)));
    clockWatch.save();
  }

  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
