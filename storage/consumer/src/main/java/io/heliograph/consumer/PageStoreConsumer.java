package io.heliograph.consumer;

import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.log.LaneRule;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.CpuPriority;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.ingestlog.RetentionExtension;
import io.heliograph.ingestlog.RollBackException;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.SizeCutoff;
import io.heliograph.ingestlog.Watermark;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.VolumeShares;
import io.heliograph.storage.engine.LanePart;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.engine.lane.LaneFailedException;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.engine.stripe.StripeRows;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.TimeRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Feeds a page store from the log: routes frames to stripes by tenant and lane, runs checkpoints
 * and retention, and makes applied frames visible. The {@link Intake} converts frames to rows.
 *
 * <p>After a failed change, the stripes may hold a partial frame, or the same rows both in pages
 * and in memory. No frame is then accepted until {@link #rollBack}, after which uncommitted frames
 * are replayed.
 *
 * <p>Confined to the consumer's thread, except for the methods that {@link LogConsumer} allows on
 * any thread.
 *
 * @param <R> the store's rows
 */
public final class PageStoreConsumer<R extends StripeRows> implements LogConsumer, AutoCloseable {

  /**
   * Converts frames to rows. Called on the consumer's thread unless a method says otherwise, and
   * closed with the store.
   */
  public interface Intake<R extends StripeRows> extends AutoCloseable {

    /** Creates the rows of a new stripe. The stripes of one worker never run concurrently. */
    R newRows(int worker);

    /** Whether the store follows the log's lane rule. Otherwise it always has one lane. */
    default boolean usesLanes() {
      return true;
    }

    /** Whether snapshots omit the store while it is empty. */
    default boolean isOptional() {
      return false;
    }

    /**
     * Divides a frame among the lanes.
     *
     * @param frame the frame, which stays readable until the lanes have added their rows
     * @param lanes the number of lanes
     * @param reader reads the frame's items, on any thread
     * @return at least one part, and at most one per lane
     */
    List<LanePart<R>> distribute(
        IngestFrame frame, LogPosition position, int lanes, FrameReader reader);

    /**
     * Returns the edit that selects the rows to delete and rewrites the others.
     *
     * @throws IllegalArgumentException if the filter is malformed
     */
    PageEdit deletion(RowDeletion deletion);

    /** Called on each tick, for flushing pages by time. */
    default void tick(PageStore<R> store) {}

    @Override
    default void close() {}
  }

  private static final Logger LOG = LoggerFactory.getLogger(PageStoreConsumer.class);

  private static final Duration DELETION_POLL_INTERVAL = Duration.ofMillis(2);

  private final Signal signal;
  private final PageStore<R> store;
  private final Intake<R> intake;
  private final PageStoreLogState logState;
  private final AppliedRowDeletions deletions;
  private final RetentionGuard guard;
  private final LongSupplier nanoTime;
  private final long publishIntervalNanos;
  private final FrameReader reader = new FrameReader();
  private final Watermark visibleFrames = new Watermark(0);
  private long publishedNanos;
  private @Nullable RuntimeException failure;
  private boolean isClosed;

  private PageStoreConsumer(
      Signal signal,
      PageStore<R> store,
      Intake<R> intake,
      PageStoreLogState logState,
      PageStoreEnvironment environment,
      Duration publishInterval) {
    this.signal = signal;
    this.store = store;
    this.intake = intake;
    this.logState = logState;
    this.deletions = new AppliedRowDeletions(store, logState, intake::deletion);
    deletions.resume();
    logState.reportGapsWithin(store.retention());
    this.guard = environment.guard();
    this.nanoTime = environment.nanoTime();
    this.publishIntervalNanos = publishInterval.toNanos();
    this.publishedNanos = nanoTime.getAsLong();
  }

  /** Opens or creates the store in {@code directory}, at its last checkpoint. */
  public static <R extends StripeRows> PageStoreConsumer<R> open(
      Signal signal,
      Path directory,
      PageStoreConfig config,
      PageStoreEnvironment environment,
      Intake<R> intake) {
    PageStoreLogState logState = new PageStoreLogState(directory);
    try {
      PageStore<R> store =
          PageStore.open(signal.label(), directory, config, environment, intake::newRows, logState);
      return new PageStoreConsumer<>(
          signal, store, intake, logState, environment, config.publishInterval());
    } catch (StorageException e) {
      logState.retries().close();
      intake.close();
      throw e;
    }
  }

  /** The underlying page store. */
  public PageStore<R> store() {
    return store;
  }

  /** The outcomes of the deletions of this signal's rows, by the IDs of their requests. */
  public Outcomes<DeletedRows> deletions() {
    return deletions.outcomes();
  }

  /**
   * The number of frames that are visible to queries, for callers that wait for more. Thread-safe.
   */
  public Watermark visibleFrames() {
    return visibleFrames;
  }

  /** The gaps in the store's data. Thread-safe. */
  public List<LogEntry.Gap> gaps() {
    return logState.log().gaps();
  }

  /** The gap warnings for a query over a time range. Thread-safe. */
  public List<Warning> gapWarnings(TimeRange range) {
    return logState.missing(range);
  }

  @Override
  public StoreSnapshot snapshot(FileLinks links) {
    return logState.retries().snapshot(store.snapshotFiles(links), links);
  }

  @Override
  public CpuPriority priority() {
    return CpuPriority.INDEXING;
  }

  @Override
  public boolean isUnused() {
    return intake.isOptional() && store.isEmpty() && gaps().isEmpty();
  }

  Signal signal() {
    return signal;
  }

  @Override
  public String name() {
    return signal.label();
  }

  @Override
  public Set<FrameKind> kinds() {
    return intake.usesLanes()
        ? Set.of(FrameKind.of(signal), FrameKind.TIME, FrameKind.DELETION, FrameKind.LANES)
        : Set.of(FrameKind.of(signal), FrameKind.TIME, FrameKind.DELETION);
  }

  @Override
  public Map<String, Long> omitted() {
    return reader.omitted();
  }

  @Override
  public long duplicates() {
    return logState.retries().duplicates(FrameKind.of(signal));
  }

  @Override
  public long digestBytes() {
    return logState.retries().fileBytes();
  }

  @Override
  public long checkpointedOffset(int partition) {
    return store.checkpointed().end(partition);
  }

  @Override
  public long passedOffset(int partition) {
    return store.passedOffset(partition);
  }

  @Override
  public void apply(IngestFrame frame, LogPosition position) {
    logState.retries().makeRoom(frame, position);
    change(() -> {
      logState.log().given(position.partition(), frame.receivedUnixNanos());
      store.received(position, frame.receivedUnixNanos());
      IngestFrame fresh = logState.retries().filter(frame, position);
      switch (frame.kind()) {
        case DELETION -> delete(frame, position);
        case LANES -> changeLanes(frame, position);
        case TIME -> applyMessage(frame, position);
        default -> {
          if (fresh != null) {
            addRows(fresh, position);
          }
        }
      }
      if (nanoTime.getAsLong() - publishedNanos >= publishIntervalNanos) {
        publishApplied(position.partition(), position.offset() + 1);
      }
    });
  }

  private void applyMessage(IngestFrame frame, LogPosition position) {
    SizeCutoff.in(frame, signal)
        .ifPresent(cutoff -> store.cutOff(cutoff.tenant(), cutoff.unixNanos()));
    ThinningPart.in(frame, signal)
        .ifPresent(thinning -> store.receiveThinning(thinning.tenant(), position, thinning.part()));
    RetentionExtension.in(frame, signal)
        .ifPresent(extension -> {
          store.extendRetention(
              extension.tenant(), position, extension.period(), extension.thinningAges());
          logState.reportGapsWithin(store.retention());
        });
  }

  private void delete(IngestFrame frame, LogPosition position) {
    try {
      if (RowDeletion.of(frame).signal() == signal) {
        deletions.take(frame, position);
      }
    } catch (CorruptBytesException e) {
      reader.rejectChange(frame, position, e);
    }
  }

  private void changeLanes(IngestFrame frame, LogPosition position) {
    LaneRule rule;
    try {
      rule = Lanes.rule(frame);
    } catch (CorruptBytesException | IllegalArgumentException e) {
      // The lane count does not affect query results, so the store keeps its current lanes.
      reader.rejectChange(frame, position, e);
      return;
    }
    store.changeLanes(position, rule);
  }

  private void addRows(IngestFrame frame, LogPosition position) {
    if (!store.admits(frame.tenant())) {
      // A tenant above the limit must not block the others.
      reader.rejectTenant(frame, position);
      return;
    }
    int lanes =
        store.route(frame.tenant(), position, frame.receivedUnixNanos(), frame.payloadLength());
    ByteBuffer payload = store.keep(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    int offset = payload.arrayOffset() + payload.position();
    IngestFrame kept = frame.withPayload(payload.array(), offset, payload.remaining());
    for (LanePart<R> part : intake.distribute(kept, position, lanes, reader)) {
      store.add(frame.tenant(), position, frame.receivedUnixNanos(), part);
    }
  }

  @Override
  public void behind(int partition, long endOffset, String reason) {
    store.behind(partition, endOffset, reason);
  }

  @Override
  public CompletableFuture<Void> replayedDeletions(String tenant) {
    return deletions.replayed(tenant);
  }

  /** A new store, or one that predates the log contract, has no gap before the log's start. */
  @Override
  public void follow(UUID incarnation, int partition, long startOffset) {
    store.beginAt(partition, startOffset);
    logState.log().follow(incarnation);
    store.changes().reset();
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    logState.log().missing(gap);
    logState.retries().missing(gap);
    store.changes().reset();
  }

  @Override
  public void rollBack() {
    store.rollBack();
    deletions.resume();
    failure = null;
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    RollBackException.throwIfChanged(store.inventory(), name());
    change(() -> {
      publishApplied(partition, appliedOffset);
      if (store.canWrite()) {
        intake.tick(store);
      }
      store.work();
      logState.retries().checkpointed(partition, checkpointedOffset(partition));
      logState.retries().fitFiles(guard.volume().tenantBytes(VolumeShares.DIGESTS));
    });
    if (store.needsSealingRetry()) {
      throw new RollBackException(
          "store of " + name() + " must be reopened to retry sealing its partitions",
          new IOException("the disk was full"));
    }
  }

  @Override
  public void publish(int partition, long appliedOffset) {
    change(() -> {
      publishApplied(partition, appliedOffset);
      store.await();
    });
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    // A commit to an index that has lost a file could delete others, which the lost one refers to.
    RollBackException.throwIfChanged(store.inventory(), name());
    change(() -> {
      publishApplied(partition, appliedOffset);
      store.checkpoint();
    });
  }

  /** Publishes the applied frames. Frames of other signals also count as applied. */
  private void publishApplied(int partition, long appliedOffset) {
    store.applied(partition, appliedOffset);
    // After a rollback the frame count may be temporarily lower.
    store.publish(ends -> visibleFrames.advance(Math.max(visibleFrames.offset(), ends.frames())));
    publishedNanos = nanoTime.getAsLong();
  }

  private void change(Runnable step) {
    if (failure != null) {
      throw new RollBackException("store of " + name() + " has failed and must roll back", failure);
    }
    try {
      step.run();
    } catch (LaneFailedException e) {
      failure = e;
      LOG.error("indexing worker of store {} failed; its frames will be replayed", name(), e);
      throw new RollBackException("store of " + name() + " has failed and must roll back", e);
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  /** Runs the pending deletions until each is done, has failed, or waits for an object or space. */
  public void finishDeletions() throws InterruptedException {
    while (store.isDeleting() && store.canWrite()) {
      change(store::work);
      Thread.sleep(DELETION_POLL_INTERVAL);
    }
  }

  /** Makes all applied frames durable. */
  public void checkpoint() {
    change(store::checkpoint);
  }

  /** Checkpoints, unless a change has failed, and closes the store. Idempotent. */
  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    try {
      if (failure == null && store.canWrite()) {
        store.checkpoint();
      }
    } finally {
      // Close the intake last, because lanes may use it until the store is closed.
      try (intake) {
        store.close();
      } finally {
        logState.retries().close();
        visibleFrames.end();
        deletions.outcomes().cancel();
      }
    }
  }
}
