package io.heliograph.storage.engine;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.storage.DiskSpace;
import io.heliograph.storage.LogEnds;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.LogTime;
import io.heliograph.storage.TenantName;
import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.change.WrittenTimes;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.engine.deletion.Deletion;
import io.heliograph.storage.engine.deletion.Deletions;
import io.heliograph.storage.engine.directory.DamagedPartition;
import io.heliograph.storage.engine.directory.StoreDirectory;
import io.heliograph.storage.engine.directory.StoreManifest;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.lane.LaneCount;
import io.heliograph.storage.engine.shard.ExpiredPartitions;
import io.heliograph.storage.engine.shard.PageStoreConfig;
import io.heliograph.storage.engine.shard.PageStoreEnvironment;
import io.heliograph.storage.engine.shard.Shard;
import io.heliograph.storage.engine.shard.ShardKey;
import io.heliograph.storage.engine.shard.ShardRows;
import io.heliograph.storage.engine.shard.StoreSetup;
import io.heliograph.storage.engine.shard.UnsealedPartitions;
import io.heliograph.storage.file.CapacityExceededException;
import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.file.StoreSnapshot;
import io.heliograph.storage.partition.RemotePartitions;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.view.Holdings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The partitions and live rows of one signal, of all tenants.
 *
 * <p>Rows come in by {@link #add}, become visible by {@link #publish} and durable by {@link
 * #checkpoint}. After a {@link io.heliograph.storage.file.StorageException} on the consumer thread
 * the store takes nothing more; closed and opened again it continues at its last checkpoint.
 *
 * <p>Everything that changes the store is confined to the consumer thread; snapshots and positions
 * may be asked for by any thread. With several lanes the consumer thread only says what is to be
 * done, and a later call throws what went wrong with it.
 *
 * @param <R> the store's rows
 */
public final class PageStore<R extends ShardRows> implements AutoCloseable {

  /** While lanes are busy, how often they are waited for to decide what concerns them all. */
  private static final long DECISION_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

  /** Free space that the store's manifest needs. Writing it lets the log delete segments. */
  private static final long MANIFEST_BYTES = 64 << 10;

  private final StoreSetup setup;
  private final PageStoreConfig config;
  private final PageStoreEnvironment environment;
  private final Function<Lane, R> rows;
  private final ConcurrentNavigableMap<ShardKey, Shard<R>> shards = new ConcurrentSkipListMap<>();
  private final LogNotes notes;
  private final StorePosition position;
  private final StoreLanes<R> lanes;
  private final StoreViews<R> views;
  private final Deletions deletions = new Deletions();
  private final Evictions evictions = new Evictions(deletions);

  /** The log's time, as the frames tell that the store was given since it was opened. */
  private OptionalLong logUnixNanos = OptionalLong.empty();

  private long decidedNanos;
  private boolean wasDiskFull;
  private boolean isSealingToBeRetried;

  /** Shards that readers are shown until a roll-back has put others in their place. */
  private final Set<Shard<R>> abandoned = new LinkedHashSet<>();

  private PageStore(StoreSetup setup, Function<Lane, R> rows, LogNotes notes) {
    this.setup = setup;
    this.config = setup.config();
    this.environment = setup.environment();
    this.rows = rows;
    this.notes = notes;
    this.position = new StorePosition(setup, notes);
    this.lanes = new StoreLanes<>(environment.threads(), position);
    this.views =
        new StoreViews<>(
            shards, position, notes, environment.pagesAtOnce(), environment.columnCache());
    this.decidedNanos = environment.nanoTime().getAsLong();
  }

  /**
   * Opens a directory: rolls every live partition back to its last commit, deletes leftovers, sets
   * damaged partitions aside and resumes sealing.
   *
   * @param signal written to manifests, such as {@code traces}
   * @param rows makes the rows of a new shard
   * @param notes goes back to what was committed last
   */
  public static <R extends ShardRows> PageStore<R> open(
      String signal,
      Path directory,
      PageStoreConfig config,
      PageStoreEnvironment environment,
      Function<Lane, R> rows,
      LogNotes notes) {
    StoreSetup setup =
        new StoreSetup(
            directory,
            signal,
            config,
            environment,
            new RemotePartitions(environment.remote()),
            new ChangeTracker());
    PageStore<R> store = new PageStore<>(setup, rows, notes);
    store.adopt(StoreDirectory.open(directory, setup.remote()));
    return store;
  }

  private void adopt(StoreDirectory found) {
    views.found(found.damaged(), StoreManifest.damage(setup.directory()));
    position.restore(found.manifest());
    lanes.clear();
    found.shards().forEach(this::adopt);
    lanes.followPosition();
  }

  /**
   * Goes back to the last checkpoint, as closing and opening does, while readers go on: they are
   * shown what was committed, and that something is missing. Consumer thread.
   *
   * @throws StorageUnavailableException if the disk refuses; to be called again
   */
  public void rollBack() {
    checkState(!views.isClosed(), "store is closed");
    try {
      returnToCheckpoint();
    } finally {
      changes().reset();
    }
  }

  private void returnToCheckpoint() {
    lanes.stop();
    deletions.close();
    views.show(LogEnds.NONE);
    Map<ShardKey, Shard<R>> before = new TreeMap<>(shards);
    abandoned.addAll(before.values());
    closeAll(abandoned, Shard::abandon);
    adopt(StoreDirectory.open(setup.directory(), setup.remote()));
    before.forEach(shards::remove);
    abandoned.forEach(Shard::endViews);
    abandoned.clear();
    isSealingToBeRetried = false;
  }

  private void adopt(ShardKey key, StoreDirectory.FoundShard found) {
    Shard<R> shard = newShard(key, found.endOffset());
    shard.adopt(found.sealed(), found.live());
    found.closed().forEach(shard::resumeSealing);
    shard.publish();
    // Only now: until then, readers are shown the one that it replaces.
    shards.put(key, shard);
  }

  private Shard<R> newShard(ShardKey key, long endOffset) {
    LaneShards<R> lane = lanes.lane(key.lane().index());
    Shard<R> shard = new Shard<>(setup, key, rows.apply(key.lane()), endOffset, lane);
    lane.add(shard);
    return shard;
  }

  /** To how many lanes frames are dealt. Any thread. */
  public int laneCount() {
    return position.lanes().count();
  }

  /**
   * Deals the frames behind this one to another number of lanes. All partitions end before it, and
   * that is committed with the number. Consumer thread.
   */
  public void changeLanes(LogPosition frame, int count) {
    if (count == laneCount() || frame.offset() < position.lanes().sinceOffset()) {
      return;
    }
    lanes.each(lane -> lane.endPartitions(frame));
    lanes.await();
    applied(frame.partition(), frame.offset() + 1);
    position.changeLanes(new LaneCount(count, frame.offset() + 1));
    checkpoint();
  }

  /**
   * Whether frames of the tenant can be added: it has data, or there may be one more. Consumer
   * thread.
   */
  public boolean admits(String tenant) {
    return !views.shardsOf(tenant).isEmpty() || tenants().size() < config.maxTenants();
  }

  /**
   * A frame's payload, as it can be read by the callers that {@link #add} its rows. Consumer
   * thread.
   *
   * @return a part of an array
   */
  public ByteBuffer keep(byte[] payload, int offset, int length) {
    return lanes.keep(payload, offset, length);
  }

  /**
   * Has a lane add its rows of the frame that was {@link #received} last, unless it has them.
   * Consumer thread.
   *
   * @throws CapacityExceededException if there are too many tenants
   * @throws IllegalArgumentException if that is no tenant name
   */
  public void add(String tenant, LogPosition frame, long receivedUnixNanos, LanePart<R> part) {
    if (frame.offset() < position.lanes().sinceOffset()) {
      return;
    }
    Shard<R> shard = shard(tenant, frame.partition(), part.lane());
    lanes.add(
        shard,
        () -> {
          if (shard.accepts(frame.offset())) {
            shard.beginFrame(frame.offset(), part.payloadBytes());
            part.rows().accept(shard);
            shard.endFrame(frame.offset(), receivedUnixNanos, part.payloadBytes());
          }
        });
  }

  /** The shard that takes the tenant's frames of a log partition in a lane, made if new. */
  Shard<R> shard(String tenant, int logPartition, int lane) {
    ShardKey key = new ShardKey(tenant, logPartition, new Lane(lane, laneCount()));
    Shard<R> shard = shards.get(key);
    if (shard != null) {
      return shard;
    }
    TenantName.check(tenant);
    if (!admits(tenant)) {
      throw new CapacityExceededException(
          "tenants: " + tenants().size() + " (expected: <= " + config.maxTenants() + ")");
    }
    Shard<R> made = newShard(key, 0);
    shards.put(key, made);
    return made;
  }

  /**
   * A frame is about to be applied, or tells of nothing but time. Partitions that have reached
   * their age with it end before it. To be called for each frame that the store is given, whosever
   * it is. Consumer thread.
   */
  public void received(LogPosition position, long unixNanos) {
    long before = logUnixNanos.orElse(Long.MAX_VALUE);
    long now = LogTime.after(before, unixNanos);
    logUnixNanos = OptionalLong.of(now);
    lanes.received(position, unixNanos, now < before);
  }

  /**
   * Every frame of this log partition below {@code end} was applied or didn't concern this store.
   * Consumer thread.
   */
  public void applied(int logPartition, long end) {
    position.apply(logPartition, end);
  }

  /** The shards of all tenants. The lanes are idle. */
  Collection<Shard<R>> shards() {
    return shards.values();
  }

  /** Has each lane do something to each of its shards, between two frames. Consumer thread. */
  public void forEachShard(Consumer<Shard<R>> step) {
    lanes.each(lane -> lane.shards().forEach(step));
  }

  /**
   * Makes everything applied so far visible to new snapshots, as soon as all lanes have come that
   * far. Consumer thread, for each batch.
   *
   * @param then is told when it is, by some lane; one call after the other, in order
   */
  public void publish(Consumer<LogEnds> then) {
    LogEnds ends = position.applied();
    Queue<Map.Entry<String, WrittenTimes>> written = new ConcurrentLinkedQueue<>();
    lanes.eachThen(
        lane -> {
          for (Shard<R> shard : lane.shards()) {
            shard.publishIfStale();
            shard.takeWritten().ifPresent(times -> written.add(Map.entry(shard.tenant(), times)));
          }
        },
        () -> {
          views.show(ends);
          // Not earlier: a search skips the rows of frames that some lane has not published.
          written.forEach(times -> changes().added(times.getKey(), times.getValue()));
          then.accept(ends);
        });
  }

  /** Waits until the lanes have done all that they were told to. Consumer thread. */
  public void await() {
    lanes.await();
  }

  private void commitPosition() {
    position.commit(logPartition ->
        shards.values().stream()
            .filter(shard -> shard.logPartition() == logPartition)
            .mapToLong(Shard::firstUncommitted)
            .min()
            .orElse(Long.MAX_VALUE));
    lanes.followPosition();
  }

  /** Has the next {@link #work} write the consumer's notes. Consumer thread. */
  public void notesChanged() {
    position.notesChanged();
  }

  /**
   * A log is followed in which the store has no position yet: it begins at {@code offset}. Consumer
   * thread.
   */
  public void beginAt(int logPartition, long offset) {
    position.beginAt(logPartition, offset);
  }

  /**
   * Does the work that is due: checkpoints, takes over sealed partitions, drops expired ones. To be
   * called after each batch and at least every second when there is none, never in the middle of a
   * frame. Consumer thread.
   */
  public void work() {
    checkState(!views.isClosed(), "store is closed");
    Instant now = environment.clock().instant();
    boolean canWrite = canWrite();
    lanes.each(lane -> lane.work(now, canWrite));
    long nowNanos = environment.nanoTime().getAsLong();
    if (deletions.hasWork(nowNanos)
        || lanes.handOver()
        || evictions.hasWork()
        || nowNanos - decidedNanos >= DECISION_INTERVAL_NANOS) {
      lanes.await();
      decidedNanos = nowNanos;
      decide(now);
    }
  }

  /** Does what concerns all lanes, which are idle. */
  private void decide(Instant now) {
    evictions.step();
    deletions.step(decidedNanos);
    dropExpired();
    watchSealing();
    if (position.isDue(now) && disk().freeBytes() >= MANIFEST_BYTES) {
      commitPosition();
    }
  }

  /**
   * Deletes rows of a tenant; {@link #work} does it. Everything that was applied must have been
   * committed. Partitions that were set aside as damaged are left as they are. Consumer thread.
   *
   * @param end the first frame whose rows stay
   * @param whenDone is run on the consumer thread when no reader finds the rows any more, nor any
   *     after a crash
   * @return completes after that; with an exception if the disk refuses, a partition is damaged or
   *     the store is closed before. Also if an object can't be read, which is tried again
   */
  public CompletableFuture<DeletedRows> delete(
      String tenant, LogPosition end, PageEdit edit, Runnable whenDone) {
    List<Shard<R>> hit =
        views.shardsOf(tenant).stream()
            .filter(shard -> shard.logPartition() == end.partition())
            .toList();
    Deletion deletion =
        new Deletion(new Deletion.Rows(tenant, end, edit), hit, environment.clock(), whenDone);
    deletions.add(deletion);
    return deletion.outcome().thenApply(rows -> new DeletedRows(rows, views.missing(tenant)));
  }

  /** Sizes are enforced even before the first frame; ages need a time. */
  private void dropExpired() {
    long now = environment.guard().retentionTime(logUnixNanos.orElse(0));
    boolean isChanged = ExpiredPartitions.drop(shards.values(), config.retention(), now);
    if (!deletions.isWorking()) {
      isChanged |= UnsealedPartitions.enforce(shards.values(), config.retention(), now, disk());
    }
    if (isChanged) {
      notes.forget(
          shards.values().stream().mapToLong(Shard::earliestUnixNanos).reduce(now, Math::min));
    }
  }

  private DiskSpace disk() {
    return environment.guard().disk();
  }

  /** Whether the disk has space for pages; until then rows stay in memory and in the log. */
  public boolean canWrite() {
    return !disk().isExhausted();
  }

  /**
   * Whether a partition could not be sealed on a disk that was full and no longer is. A {@link
   * #rollBack} then seals it. Consumer thread.
   */
  public boolean isSealingToBeRetried() {
    return isSealingToBeRetried;
  }

  private void watchSealing() {
    if (disk().isFull()) {
      wasDiskFull = true;
    } else if (wasDiskFull) {
      wasDiskFull = false;
      isSealingToBeRetried =
          shards.values().stream().anyMatch(shard -> shard.sealingFailure().isPresent());
    }
  }

  /** Makes everything applied so far durable in partitions. Consumer thread. */
  public void checkpoint() {
    forEachShard(Shard::checkpoint);
    lanes.await();
    commitPosition();
  }

  /** Begins to link the store's files as of its last checkpoint. Any thread. */
  public StoreSnapshot snapshotFiles(FileLinks links) {
    return new PageStoreSnapshot(this, setup.directory(), links);
  }

  /**
   * Its sealed partitions, to be uploaded and evicted; {@link #work} does the latter. Any thread.
   */
  public SealedStore sealedStore() {
    return new SealedPartitions(shards.values(), deletions, evictions);
  }

  /** Whether a {@link #rollBack} has begun and not ended. Consumer thread. */
  boolean isRollingBack() {
    return !abandoned.isEmpty();
  }

  /** The frames that the log may forget, as far as this store is concerned. Any thread. */
  public LogEnds checkpointed() {
    return position.committed();
  }

  /**
   * The frames of all tenants that new snapshots show completely. None are known before the first
   * {@link #applied}: frames that were not committed come again after the store was opened. Any
   * thread.
   */
  public LogEnds visible() {
    return views.visible();
  }

  /** The least offset whose frame would be new to every tenant. Any thread. */
  public long passedOffset(int logPartition) {
    return views.passedOffset(logPartition);
  }

  /**
   * The tenant's rows that are searchable now; empty for an unknown one. Any thread; to be closed.
   */
  public SearchSnapshot snapshot(String tenant) {
    return snapshot(tenant, lane -> true);
  }

  /** The same of some lanes alone, for a read that knows where its rows are. */
  public SearchSnapshot snapshot(String tenant, Predicate<Lane> isRead) {
    return views.snapshot(tenant, isRead);
  }

  /**
   * The log has frames that may have rows of any tenant: answers are incomplete until those below
   * {@code end} are visible. To be called before the first frame.
   *
   * @param why for people
   */
  public void behind(int logPartition, long end, String why) {
    views.behind(logPartition, end, why);
    changes().reset();
  }

  /** The event times at which rows were added or removed. Any thread. */
  public ChangeTracker changes() {
    return setup.changes();
  }

  /** The tenants that have data. Any thread. */
  public List<String> tenants() {
    return views.tenants();
  }

  /** Partitions that were found damaged and set aside, now or at an earlier start. Any thread. */
  public List<DamagedPartition> damaged() {
    return views.damaged();
  }

  /** How much there is of a tenant. Any thread. */
  public Holdings holdings(String tenant) {
    try (SearchSnapshot snapshot = snapshot(tenant)) {
      return snapshot.holdings();
    }
  }

  /**
   * Closes without a checkpoint: uncommitted rows come again from the log. For a quick start, call
   * {@link #checkpoint()} before. Consumer thread, or any once that has ended.
   */
  @Override
  public void close() {
    if (views.isClosed()) {
      return;
    }
    views.close();
    evictions.close();
    lanes.stop();
    deletions.close();
    closeAll(shards.values(), Shard::close);
  }

  /** Gives up files. */
  private interface Closing<R extends ShardRows> {
    void close(Shard<R> shard) throws IOException;
  }

  private void closeAll(Collection<Shard<R>> all, Closing<R> closing) {
    IOException failure = new IOException("shards that could not be closed");
    for (Shard<R> shard : all) {
      try {
        closing.close(shard);
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
    if (failure.getSuppressed().length > 0) {
      throw new StorageUnavailableException("cannot close: " + setup.directory(), failure);
    }
  }
}
