package io.heliograph.metricstore;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.SetMultimap;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.CpuPriority;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.ingestlog.ConsumerAgent;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.ingestlog.RollBackException;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.write.AppliedLog;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.metricstore.write.DeletionRequests;
import io.heliograph.metricstore.write.HeadWriter;
import io.heliograph.metricstore.write.RetentionDecisions;
import io.heliograph.storage.Intervals;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.SizeDrops;
import io.heliograph.storage.VolumeShares;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The store as a consumer of the log: orders frames and checkpoints under one lock. Thread-safe;
 * frames are applied one at a time.
 */
final class PointIngest implements LogConsumer {

  /*
   * Frames are applied to their tenant's current generation (the head). A checkpoint freezes the
   * points in memory on the consumer thread, and writes them to increments in the background. The
   * increments are published together with the applied log positions in a single commit, so a frame
   * is either in a block or replayed, never both. Compaction follows, but neither frames nor the
   * next checkpoint wait for it.
   */

  /** How often retention runs while writes are rejected. */
  private static final Duration RETENTION_INTERVAL = Duration.ofSeconds(5);

  private final MetricStoreConfig config;
  private final InstantSource clock;
  private final BlockCatalog catalog;
  private final RetentionGuard guard;
  private final HeadWriter heads;
  private final AppliedLog log;
  private final SeriesQuotas quotas;
  private final PointIntake intake;
  private final DeletionRequests deletions;
  private final FrameDispatch dispatch;
  private final boolean readsAhead;
  private final StoreMemory memory;

  /** Held while applying a frame and while freezing the heads. */
  private final Object applyLock = new Object();

  private Instant lastCheckpoint;
  private Instant lastRetention = Instant.EPOCH;
  private boolean isClosed;

  PointIngest(
      MetricStoreConfig config,
      InstantSource clock,
      BlockThreads background,
      BlockCatalog catalog,
      RetentionGuard guard) {
    this.guard = guard;
    this.config = config;
    this.clock = clock;
    this.catalog = catalog;
    heads =
        new HeadWriter(
            config.headBytes(),
            config.retention(),
            guard,
            catalog,
            background.checkpoints(),
            background.compaction());
    log =
        new AppliedLog(catalog.directory(), catalog.log(), config.maxTenants(), config.retention());
    quotas = new SeriesQuotas(config, catalog, log);
    intake =
        new PointIntake(
            config, catalog, guard, heads, log, quotas, clock, background.spanMetrics());
    readsAhead = config.makesSpanMetrics() && background.spanMetrics().helpers() > 0;
    deletions = new DeletionRequests(catalog, heads, log);
    var decisions = new RetentionDecisions(config.retention(), guard, catalog, heads, log);
    dispatch = new FrameDispatch(heads, log, intake, quotas, deletions, decisions);
    lastCheckpoint = clock.instant();
    memory = new StoreMemory(catalog);
  }

  @Override
  public StoreSnapshot snapshot(FileLinks links) {
    return log.retries().snapshot(catalog.snapshot(links), links);
  }

  @Override
  public CpuPriority priority() {
    return CpuPriority.ALERTING;
  }

  @Override
  public String name() {
    return Signal.METRICS.label();
  }

  @Override
  public Set<FrameKind> kinds() {
    return config.makesSpanMetrics()
        ? Set.of(
            FrameKind.METRICS, FrameKind.TRACES, FrameKind.LOGS, FrameKind.TIME, FrameKind.DELETION)
        : Set.of(FrameKind.METRICS, FrameKind.TIME, FrameKind.DELETION);
  }

  @Override
  public Map<String, Long> omitted() {
    return intake.omitted();
  }

  @Override
  public long duplicates() {
    return log.retries().duplicates(FrameKind.METRICS);
  }

  @Override
  public long digestBytes() {
    return log.retries().fileBytes();
  }

  /** The outcomes of deletions. */
  Outcomes<DeletedSeries> deletions() {
    return deletions.outcomes();
  }

  @Override
  public long checkpointedOffset(int partition) {
    return Math.max(
        catalog.log().positions().getOrDefault(partition, 0L), log.firstOffset(partition));
  }

  @Override
  public long passedOffset(int partition) {
    synchronized (applyLock) {
      return log.offset(partition);
    }
  }

  @Override
  public void behind(int partition, long endOffset, String detail) {
    synchronized (applyLock) {
      log.await(partition, endOffset, detail);
      catalog.changes().reset();
    }
  }

  @Override
  public void follow(UUID incarnation, int partition, long startOffset) {
    synchronized (applyLock) {
      log.follow(incarnation, partition, startOffset);
      catalog.changes().reset();
    }
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    synchronized (applyLock) {
      log.missing(gap);
      catalog.changes().reset();
    }
  }

  /** The log's time at the last applied frame. Thread-safe. */
  long appliedUnixNanos() {
    return dispatch.appliedUnixNanos();
  }

  /** Other threads may call only the thread-safe methods of this and the next four parts. */
  AppliedLog log() {
    return log;
  }

  SizeDrops sizeDrops() {
    return guard.drops();
  }

  Verdicts verdicts() {
    return dispatch.verdicts();
  }

  SeriesQuotas quotas() {
    return quotas;
  }

  PointIntake intake() {
    return intake;
  }

  @Override
  public long readAheadBytes() {
    return readsAhead ? ProcessBudget.OF_THIS_PROCESS.readAheadBytes() : 0;
  }

  @Override
  public void expect(IngestFrame frame, LogPosition position) {
    synchronized (applyLock) {
      intake.expect(frame, position);
    }
  }

  @Override
  public void apply(IngestFrame frame, LogPosition position) {
    synchronized (applyLock) {
      checkHealthy();
      if (position.offset() < log.offset(position.partition())) {
        return;
      }
      dispatch.apply(frame, position);
      if (frame.kind() == FrameKind.DELETION && heads.hasQueuedSteps()) {
        var _ = startCheckpoint();
      }
    }
  }

  /** Thread-safe. */
  SetMultimap<String, String> openErrorPatterns(String tenant) {
    synchronized (applyLock) {
      return log.spans().errorPatterns(tenant);
    }
  }

  /** Thread-safe. */
  List<LimitUse> limitUses() {
    synchronized (applyLock) {
      return Stream.concat(quotas.limitUses().stream(), log.spans().limitUses().stream()).toList();
    }
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    synchronized (applyLock) {
      checkHealthy();
      RollBackException.throwIfChanged(catalog.inventory(), name());
      memory.measure(log.spans().sizeBytes());
      log.advance(partition, appliedOffset);
      log.retries().checkpointed(partition, checkpointedOffset(partition));
      log.retries().fitFiles(guard.volume().tenantBytes(VolumeShares.DIGESTS));
      Instant now = clock.instant();
      heads.fitVolume(log, partition);
      if (guard.areWritesRejected() && Intervals.isOver(lastRetention, RETENTION_INTERVAL, now)) {
        lastRetention = now;
        heads.enforceRetention(log, partition);
      }
      boolean isDue =
          Intervals.isOver(lastCheckpoint, config.checkpointInterval(), now)
              && !guard.disk().isExhausted();
      if (heads.hasQueuedSteps() || (isDue && (log.hasChanges() || heads.isPending()))) {
        var _ = startCheckpoint();
        return;
      }
      heads.retry(isDue);
      if (isDue) {
        lastCheckpoint = clock.instant();
      }
    }
  }

  /** Frames are visible as soon as they are applied. */
  @Override
  public void publish(int partition, long appliedOffset) {
    synchronized (applyLock) {
      log.advance(partition, appliedOffset);
    }
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    synchronized (applyLock) {
      checkHealthy();
      log.advance(partition, appliedOffset);
      var _ = startCheckpoint();
    }
  }

  /** Starts a checkpoint, or returns null if one is in progress. Requires the apply lock. */
  private @Nullable CompletableFuture<Void> startCheckpoint() {
    CompletableFuture<Void> started = heads.start(log);
    if (started != null) {
      lastCheckpoint = clock.instant();
    }
    return started;
  }

  private void checkHealthy() {
    heads.checkHealthy();
    if (isClosed) {
      throw new IllegalStateException("metric store is closed");
    }
  }

  /**
   * Writes the heads to blocks, publishes the blocks and waits until they are durable.
   *
   * @throws StorageUnavailableException if the write fails
   */
  void checkpoint() {
    CompletableFuture<Void> started = null;
    while (started == null) {
      // Wait without the lock, so that frames can still be applied.
      heads.await();
      synchronized (applyLock) {
        checkHealthy();
        started = startCheckpoint();
      }
    }
    try {
      started.join();
    } catch (CompletionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      throw cause instanceof StorageException
          ? new StorageUnavailableException("checkpoint failed: " + cause.getMessage(), cause)
          : new IllegalStateException("checkpoint stopped", cause);
    }
  }

  /** Fails if background work has stopped, because the last frame did not cause that failure. */
  @Override
  public void rollBack() {
    synchronized (applyLock) {
      checkHealthy();
      intake.abort();
      heads.rollBack();
      log.rollBack(catalog.log(), ConsumerAgent.behindWarning(name()));
      catalog.changes().reset();
    }
  }

  /** Schedules a corrupt block to be quarantined. */
  void quarantine(CorruptFileException corruption) {
    heads.quarantine(corruption);
  }

  /** Checkpoints and stops accepting frames. Returns false if already closed. */
  boolean close() {
    synchronized (applyLock) {
      if (isClosed) {
        return false;
      }
      isClosed = true;
      memory.release();
      heads.close(log);
      log.retries().close();
      deletions.outcomes().cancel();
      return true;
    }
  }
}
