package io.heliograph.ingestlog.store;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.ingestlog.RollBackException;
import io.heliograph.ingestlog.RowDeletion;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.Watermark;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.encoding.DamagedBytesException;
import io.heliograph.storage.engine.DeletedRows;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.engine.PageStoreConfig;
import io.heliograph.storage.engine.PageStoreEnvironment;
import io.heliograph.storage.engine.Shard;
import io.heliograph.storage.engine.ShardRows;
import io.heliograph.storage.file.CapacityExceededException;
import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.StorageException;
import io.heliograph.storage.file.StoreSnapshot;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.partition.PageEdit;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Feeds a page store from the log: frames go to the shards of their tenants, checkpoints and
 * retention are looked after, and what was applied becomes visible. How a frame becomes rows is the
 * {@link Intake}'s affair.
 *
 * <p>Once a change has failed the shards may hold rows both in pages and live, or a part of a
 * frame: nothing is taken before {@link #rollBack}, and what was not committed comes again.
 *
 * <p>Confined to the consumer's thread, but for what {@link LogConsumer} lets any thread call.
 *
 * @param <R> the store's rows
 */
public final class PageStoreConsumer<R extends ShardRows> implements LogConsumer, AutoCloseable {

  /** How frames become rows. Called on the consumer's thread; closed with the store. */
  public interface Intake<R extends ShardRows> extends AutoCloseable {

    /** Makes the rows of a new shard. */
    R newRows();

    /**
     * Adds the frame's items to the rows of its shard.
     *
     * @param reader shows them
     */
    void add(IngestFrame frame, LogPosition position, Shard<R> shard, FrameReader reader);

    /**
     * Which rows a deletion hits, and how the others are written.
     *
     * @throws IllegalArgumentException if the filter is malformed
     */
    PageEdit deletion(Filter filter, TimeRange range);

    /** Called with each tick: the place to cut pages by time. */
    default void tick(Collection<Shard<R>> shards) {}

    @Override
    default void close() {}
  }

  private final Signal signal;
  private final PageStore<R> store;
  private final Intake<R> intake;
  private final FollowedLogNotes notes;
  private final RowDeletions deletions;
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
      FollowedLogNotes notes,
      LongSupplier nanoTime,
      Duration publishInterval) {
    this.signal = signal;
    this.store = store;
    this.intake = intake;
    this.notes = notes;
    this.deletions =
        new RowDeletions(
            store,
            notes,
            rows ->
                intake.deletion(
                    rows.filter(), new TimeRange(rows.startUnixNanos(), rows.endUnixNanos())));
    deletions.resume();
    this.nanoTime = nanoTime;
    this.publishIntervalNanos = publishInterval.toNanos();
    this.publishedNanos = nanoTime.getAsLong();
  }

  /** Opens the store in {@code directory}, made if missing, rolled back to its last checkpoint. */
  public static <R extends ShardRows> PageStoreConsumer<R> open(
      Signal signal,
      Path directory,
      PageStoreConfig config,
      PageStoreEnvironment environment,
      Intake<R> intake) {
    try {
      FollowedLogNotes notes = new FollowedLogNotes();
      PageStore<R> store =
          PageStore.open(signal.label(), directory, config, environment, intake::newRows, notes);
      return new PageStoreConsumer<>(
          signal, store, intake, notes, environment.nanoTime(), config.publishInterval());
    } catch (StorageException e) {
      intake.close();
      throw e;
    }
  }

  /** What the store has. */
  public PageStore<R> store() {
    return store;
  }

  /** What becomes of the deletions of this signal's rows, by the IDs of their requests. */
  public Outcomes<DeletedRows> deletions() {
    return deletions.outcomes();
  }

  /** How many frames readers see, for those who wait for more. Any thread. */
  public Watermark visibleFrames() {
    return visibleFrames;
  }

  @Override
  public StoreSnapshot snapshot(FileLinks links) {
    return store.snapshotFiles(links);
  }

  @Override
  public String name() {
    return signal.label();
  }

  @Override
  public Set<FrameKind> kinds() {
    return Set.of(FrameKind.of(signal), FrameKind.TIME, FrameKind.DELETION);
  }

  @Override
  public Map<String, Long> leftOut() {
    return reader.leftOut();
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
    change(() -> {
      notes.log().given(position.partition(), frame.receivedUnixNanos());
      store.received(position, frame.receivedUnixNanos());
      switch (frame.kind()) {
        case DELETION -> delete(frame, position);
        case TIME -> {}
        default -> take(frame, position);
      }
      if (nanoTime.getAsLong() - publishedNanos >= publishIntervalNanos) {
        show(position.partition(), position.offset() + 1);
      }
    });
  }

  private void delete(IngestFrame frame, LogPosition position) {
    try {
      if (RowDeletion.of(frame).signal() == signal) {
        deletions.take(frame, position);
      }
    } catch (DamagedBytesException e) {
      reader.refuseChange(frame, position, e);
    }
  }

  private void take(IngestFrame frame, LogPosition position) {
    Shard<R> shard;
    try {
      shard = store.shard(frame.tenant(), position.partition());
    } catch (CapacityExceededException e) {
      // One tenant too many must not hold up all others.
      reader.refuseTenant(frame, position);
      return;
    }
    if (shard.accepts(position.offset())) {
      shard.beginFrame(position.offset(), frame.payloadLength());
      intake.add(frame, position, shard, reader);
      shard.endFrame(position.offset(), frame.receivedUnixNanos(), frame.payloadLength());
    }
  }

  @Override
  public void behind(int partition, long endOffset, String why) {
    store.behind(partition, endOffset, why);
  }

  /** Nothing before a log's begin is missing to a store that is new, or older than the contract. */
  @Override
  public void follow(UUID incarnation, int partition, long startOffset) {
    store.beginAt(partition, startOffset);
    notes.log().follow(incarnation);
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    notes.log().missing(gap);
  }

  @Override
  public void rollBack() {
    store.rollBack();
    deletions.resume();
    failure = null;
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    change(() -> {
      show(partition, appliedOffset);
      intake.tick(store.shards());
      store.work();
    });
  }

  @Override
  public void publish(int partition, long appliedOffset) {
    change(() -> show(partition, appliedOffset));
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    change(() -> {
      show(partition, appliedOffset);
      store.checkpoint();
    });
  }

  /** Frames of other signals count as applied, too. */
  private void show(int partition, long appliedOffset) {
    store.applied(partition, appliedOffset);
    store.publish();
    publishedNanos = nanoTime.getAsLong();
    // After a roll-back there may be fewer for a while.
    visibleFrames.advance(Math.max(visibleFrames.offset(), store.visible().frames()));
  }

  private void change(Runnable step) {
    if (failure != null) {
      throw new RollBackException(
          "store of " + name() + " has failed (expected: a roll-back)", failure);
    }
    try {
      step.run();
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  /** Makes everything that was applied durable. */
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
      if (failure == null) {
        store.checkpoint();
      }
    } finally {
      visibleFrames.end();
      deletions.outcomes().cancel();
      intake.close();
      store.close();
    }
  }
}
