package io.heliograph.server.storage;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionId;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * A store that follows a log of frames in memory, on a disk and with a clock of its own, and that
 * can be killed at any operation on the disk. Confined to one thread.
 */
final class KilledStore {

  /** The request of the log's last frame, which is a deletion: with it, all are done. */
  static final UUID LAST = new UUID(0, 1);

  /** Enough for what was sealed to be taken over. */
  private static final int TICKS_AT_THE_END = 10;

  private static final int OPERATIONS_MAX = 150;

  /** The state that stores on one log must agree on; page boundaries may differ. */
  record Partition(
      String tenant, PartitionId id, long end, long rows, long minTime, long maxTime, long last) {}

  private final LoneStore.Opening opening;
  private final List<IngestFrame> log;
  private final SplittableRandom random;
  private final long memoryBytes;
  private final VirtualClock clock = new VirtualClock(Instant.parse("2001-01-01T00:00:00Z"));
  private FaultFileSystem disk = FaultFileSystem.create();
  private TaskQueue maintenance;
  private LoneStore store;
  private int next;

  KilledStore(
      LoneStore.Opening opening, List<IngestFrame> log, SplittableRandom random, long memoryBytes) {
    this.opening = opening;
    this.log = log;
    this.random = random;
    this.memoryBytes = memoryBytes;
    this.maintenance = new TaskQueue(random.split());
    this.store = open();
  }

  private LoneStore open() {
    maintenance = new TaskQueue(random.split());
    LoneStore opened =
        opening.open(
            disk.path("/store"),
            PageStoreEnvironment.onConsumerThread(
                clock, clock::nanoTime, new MemoryBudget(memoryBytes), maintenance, 1));
    maintenance.begin();
    next = (int) opened.consumer().checkpointedOffset(0);
    return opened;
  }

  /** Takes frames up to one, with ticks in between, and does what is due in the background. */
  void liveUntil(int end) {
    while (next < end) {
      store.consumer().apply(log.get(next), new LogPosition(0, next));
      next++;
      clock.advance(Duration.ofMillis(random.nextInt(3_000)));
      if (random.nextInt(3) == 0) {
        store.consumer().tick(0, next);
      }
      if (random.nextInt(8) == 0) {
        maintenance.runAll();
      }
    }
  }

  /** Lives on for some operations on the disk, then loses what was not forced, or only itself. */
  void kill() {
    disk.failOperation(disk.operations() + random.nextInt(OPERATIONS_MAX), DiskFault.CRASH);
    try {
      liveUntil(Math.min(log.size() - 1, next + OPERATIONS_MAX));
    } catch (RuntimeException | AssertionError e) {
      // Lucene asserts that directories can be forced.
      if (!disk.hasCrashed()) {
        throw e;
      }
    }
    disk = random.nextBoolean() ? disk.processKill() : disk.powerLoss(random.nextLong());
    store = open();
  }

  /** Takes the rest, ends all partitions and does all that is to be done. */
  void finish() {
    CompletableFuture<DeletedRows> last = store.consumer().deletions().await(LAST);
    liveUntil(log.size());
    store
        .consumer()
        .apply(
            new IngestFrame(FrameKind.TIME, "_time", Long.MAX_VALUE, 1, new byte[0], 0, 0, null),
            new LogPosition(0, next));
    for (int ticks = 0; !last.isDone() || ticks < TICKS_AT_THE_END; ticks++) {
      store.consumer().tick(0, next + 1L);
      maintenance.runAll();
    }
  }

  List<String> rows(String tenant) {
    return store.rows(tenant);
  }

  /** Those of all tenants, in order. */
  List<Partition> partitions() {
    List<Partition> partitions = new ArrayList<>();
    try {
      for (String tenant : SmallStorage.TENANTS) {
        for (Path child : FileLinks.children(disk.path("/store/" + tenant))) {
          if (PartitionId.ofDirectoryName(child.getFileName().toString()).isPresent()) {
            partitions.add(partition(child));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return partitions;
  }

  private static Partition partition(Path directory) throws IOException {
    SealedPartition sealed = SealedPartition.open(directory, false);
    sealed.close();
    PartitionManifest manifest = sealed.manifest();
    PartitionState state = manifest.state();
    return new Partition(
        manifest.tenant(),
        manifest.id(),
        state.endOffset(),
        state.rows(),
        state.minTimeUnixNanos(),
        state.maxTimeUnixNanos(),
        state.frames().maxUnixNanos());
  }
}
