package io.heliograph.metricstore.write;

import static java.util.stream.Collectors.joining;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.SizeCutoff;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.Checkpointer;
import io.heliograph.metricstore.state.Compactor;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.VolumeShares;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the heads to blocks in the background, and triggers compaction. Methods require the apply
 * lock unless they are marked thread-safe.
 */
public final class HeadWriter {

  /** The factor by which the heads may exceed their size limit during a checkpoint. */
  private static final int OVERSHOOT_FACTOR = 2;

  /**
   * A checkpoint has a cost per series, so a head should hold several points of each. But a restart
   * replays the head, so it should be small. This is room for two points.
   */
  private static final int BYTES_PER_SERIES = 64;

  private static final long BYTES_MIN = 32L << 20;

  /**
   * The work for a checkpoint to write and publish.
   *
   * @param sequence sequence number of the last batch of points
   * @param log the log state that corresponds to that batch
   * @param frozenBytes total size of the points frozen since startup, up to that batch
   * @param then runs afterwards on the same thread, before the next step
   */
  private record Step(long sequence, LogState log, long frozenBytes, @Nullable Runnable then) {}

  private final long bytesMax;
  private final RetentionGuard guard;
  private final BlockCatalog catalog;
  private final Checkpointer checkpointer;
  private final BackgroundWork checkpoint;
  private final Compactor compactor;
  private final BackgroundWork compaction;
  private final PendingDeletionCounts counts = new PendingDeletionCounts();

  /** Oldest first. A failed step is retried. */
  private final Queue<Step> steps = new ConcurrentLinkedQueue<>();

  private final AtomicLong checkpoints = new AtomicLong();
  private VolumeShares fittedShares = VolumeShares.UNLIMITED;
  private long fittedCheckpoints;
  private long limitBytes;
  private long headBytes;
  private long frozenBytes;
  private volatile long writtenBytes;

  /** Whether compaction was requested after its last run began, which may have missed the work. */
  private volatile boolean isCompactionRequested;

  /**
   * @param bytesMax the largest head size that triggers a checkpoint
   */
  public HeadWriter(
      long bytesMax,
      Retention retention,
      RetentionGuard guard,
      BlockCatalog catalog,
      Executor checkpointThread,
      Executor compactionThread) {
    this.bytesMax = bytesMax;
    this.guard = guard;
    this.catalog = catalog;
    checkpointer = new Checkpointer(catalog);
    checkpoint = new BackgroundWork("checkpoint", checkpointThread);
    compactor = new Compactor(catalog, retention, guard);
    compaction = new BackgroundWork("compaction", compactionThread);
  }

  /** Accounts for memory that a head has allocated. */
  public void grow(long bytes) {
    headBytes += bytes;
  }

  private boolean isAboveHardLimit() {
    return headBytes + frozenBytes - writtenBytes >= OVERSHOOT_FACTOR * limitBytes;
  }

  /** The series of an ended generation count too, because they are about to return. */
  private void updateLimit() {
    long series = 0;
    for (Tenant tenant : catalog.tenants()) {
      series += Math.max(SeriesShares.stored(tenant, false), SeriesShares.stored(tenant, true));
    }
    limitBytes = Math.min(bytesMax, Math.max(BYTES_MIN, BYTES_PER_SERIES * series));
  }

  /**
   * Starts a checkpoint if the heads have reached their size limit, and waits for it if they are
   * far above the limit.
   *
   * @param log the state up to which frames are in the heads
   * @throws StorageUnavailableException if the heads are full and cannot be written
   */
  public void makeRoom(AppliedLog log) {
    if (headBytes >= limitBytes) {
      updateLimit();
    }
    if (!isAboveHardLimit()) {
      if (headBytes >= limitBytes) {
        var _ = start(log);
      }
      return;
    }
    checkpoint.await();
    if (isAboveHardLimit()) {
      var _ = start(log);
      checkpoint.await();
    }
    if (isAboveHardLimit()) {
      String failure = checkpoint.failure();
      throw new StorageUnavailableException(
          "the in-memory head block is full and cannot be flushed: " + failure,
          new IllegalStateException(failure));
    }
  }

  /** Freezes all heads. Later points belong to a new batch. */
  private long freeze() {
    long sequence = catalog.newSequence();
    catalog.tenants().forEach(tenant -> tenant.freeze(sequence));
    frozenBytes += headBytes;
    headBytes = 0;
    return sequence;
  }

  /** Ends the open generations of a log partition before an offset. */
  public void endGenerations(AppliedLog log, int partition, long offset) {
    var _ = freeze();
    for (Tenant tenant : catalog.tenants()) {
      tenant.end(partition, offset);
    }
    var _ = start(log);
  }

  /** Ends one tenant's open generation after the last applied frame of a log partition. */
  public void endGeneration(AppliedLog log, Tenant tenant, int partition) {
    var _ = freeze();
    tenant.end(partition, log.offset(partition));
    var _ = start(log);
    awaitSealing(log);
  }

  /**
   * Waits for ended generations to be sealed if they hold much more than the heap is sized for. A
   * replay or a backfill can end generations faster than compaction seals them.
   */
  public void awaitSealing(AppliedLog log) {
    long unsealed =
        catalog.tenants().stream().mapToLong(tenant -> SeriesShares.stored(tenant, true)).sum();
    if (catalog.isOversized(unsealed)) {
      checkpoint.await();
      var _ = start(log);
      checkpoint.await();
      // A run that began before the checkpoint may not have seen the ended generations.
      compaction.await();
      compact();
      compaction.await();
    }
  }

  /** Starts a checkpoint of all applied frames, or returns null if one is in progress. */
  public @Nullable CompletableFuture<Void> start(AppliedLog log) {
    if (!checkpoint.isIdle()) {
      return null;
    }
    steps.removeIf(step -> step.then == null);
    steps.add(new Step(freeze(), log.state(), frozenBytes, null));
    log.beginCheckpoint();
    return checkpoint.start(this::write);
  }

  /**
   * Schedules an action for when all points applied so far, and no later ones, are in blocks. The
   * action is retried until it succeeds.
   *
   * @param then receives a sequence number between those of the earlier and the later points
   */
  public void whenWritten(AppliedLog log, LongConsumer then) {
    long before = freeze();
    long sequence = catalog.newSequence();
    steps.add(new Step(before, log.state(), frozenBytes, () -> then.accept(sequence)));
  }

  /**
   * The series in sealed blocks that an action of {@link #whenWritten} may read. No checkpoint runs
   * meanwhile, so it must end long before the heads are full. Thread-safe.
   */
  long readableSeries() {
    return bytesMax / BYTES_PER_SERIES / 4;
  }

  /** Whether a checkpoint is in progress or has failed. */
  public boolean isPending() {
    return !steps.isEmpty();
  }

  /** Whether {@link #whenWritten} has queued work for the next checkpoint. */
  public boolean hasQueuedSteps() {
    return !steps.isEmpty() && checkpoint.isIdle() && checkpoint.failure().isEmpty();
  }

  private void write() {
    for (Step step = steps.peek(); step != null; step = steps.peek()) {
      checkpointer.run(step.sequence, step.log);
      writtenBytes = step.frozenBytes;
      if (step.then != null) {
        step.then.run();
      }
      var _ = steps.remove(step);
    }
    checkpoints.incrementAndGet();
    compact();
  }

  /** Starts compaction in the background, which also quarantines corrupt blocks. Thread-safe. */
  void compact() {
    isCompactionRequested = true;
    var _ =
        compaction.start(() -> {
          isCompactionRequested = false;
          counts.run();
          compactor.run();
        });
  }

  /**
   * Resumes work that must not wait for new frames: a compaction that was requested during another,
   * and work that needs evicted blocks.
   *
   * @param isDue whether to retry failed work
   */
  public void retry(boolean isDue) {
    if (isCompactionRequested || (isDue && (!counts.isEmpty() || compactor.isBehind()))) {
      compact();
    }
  }

  /** Checks the volume after each new share or checkpoint: a burst can fill it in seconds. */
  public void fitVolume(AppliedLog log, int partition) {
    VolumeShares shares = guard.volume();
    boolean isNew = !shares.equals(fittedShares) || checkpoints.get() != fittedCheckpoints;
    fittedShares = shares;
    fittedCheckpoints = checkpoints.get();
    if (isNew && compactor.exceedsVolume()) {
      enforceRetention(log, partition);
    }
  }

  /**
   * Runs retention without waiting for a checkpoint. If the store is short of space, the open
   * generations end early, so that their blocks can be dropped too.
   */
  public void enforceRetention(AppliedLog log, int partition) {
    boolean hasOpen =
        catalog.tenants().stream()
            .anyMatch(tenant -> tenant.currentGeneration(partition).isPresent());
    if (hasOpen && compactor.isShortOfSpace()) {
      endGenerations(log, partition, log.offset(partition));
    }
    compact();
  }

  /** Reports a deletion's outcome once its series in deferred blocks are counted. Thread-safe. */
  public void whenCounted(SeriesCount count, Consumer<DeletedSeries> outcome) {
    counts.report(count, outcome);
    isCompactionRequested = true;
  }

  /** Schedules a tenant's oldest blocks to be dropped. */
  public void cutOff(SizeCutoff cutoff) {
    compactor.cutOff(cutoff.tenant(), cutoff.unixNanos());
    compact();
  }

  /** Schedules a corrupt block to be quarantined. Thread-safe. */
  public void quarantine(CorruptFileException corruption) {
    compactor.quarantine(corruption);
    compact();
  }

  /** Waits for the checkpoint in progress. Frames may be applied meanwhile. Thread-safe. */
  public void await() {
    checkpoint.await();
  }

  /** Throws if a bug has stopped background work. Thread-safe. */
  public void checkHealthy() {
    checkpoint.checkHealthy();
    compaction.checkHealthy();
  }

  /** Discards all unpublished state. */
  public void rollBack() {
    checkpoint.await();
    steps.clear();
    // Merges must not change the files while they are reloaded.
    compaction.runHere(catalog::rollBack);
    headBytes = 0;
    writtenBytes = frozenBytes;
  }

  /** Writes a final checkpoint, unless the disk has no space for it. */
  public void close(AppliedLog log) {
    checkpoint.await();
    if (checkpoint.isHealthy() && !guard.disk().isExhausted()) {
      var _ = start(log);
      checkpoint.await();
    }
    compaction.await();
    counts.abandon();
  }

  /** The number of completed merges. Thread-safe. */
  public long merges() {
    return compactor.merges();
  }

  /** Why background work is failing; empty if it is not. Thread-safe. */
  public String failure() {
    return Stream.of(checkpoint.failure(), compaction.failure(), compactor.failure())
        .filter(failure -> !failure.isEmpty())
        .collect(joining("; "));
  }
}
