package io.heliograph.storage.engine;

import static com.google.common.base.Preconditions.checkState;
import static java.util.stream.Collectors.toSet;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.log.LaneRule;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.log.LogTime;
import io.heliograph.base.tenant.TenantName;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.Retention;
import io.heliograph.storage.UnitSize;
import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.change.WrittenTimes;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.engine.deletion.Deletion;
import io.heliograph.storage.engine.deletion.Deletions;
import io.heliograph.storage.engine.directory.QuarantinedPartition;
import io.heliograph.storage.engine.directory.StoreDirectory;
import io.heliograph.storage.engine.directory.StoreManifest;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.lane.LaneRouting;
import io.heliograph.storage.engine.stripe.ExpiredPartitions;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.engine.stripe.StoreSetup;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.engine.stripe.StripeKey;
import io.heliograph.storage.engine.stripe.StripeRows;
import io.heliograph.storage.engine.thinning.ThinningLedger;
import io.heliograph.storage.engine.thinning.Thinnings;
import io.heliograph.storage.lifetime.Lifetime;
import io.heliograph.storage.partition.RemotePartitions;
import io.heliograph.storage.partition.maintenance.FrozenEditor;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.partition.maintenance.PartitionDeleter;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.thinning.DecisionPart;
import io.heliograph.storage.thinning.ThinningStatus;
import io.heliograph.storage.view.StorageTotals;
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
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The partitions and live rows of one signal, for all tenants.
 *
 * <p>Rows are added by {@link #add}, made visible by {@link #publish} and made durable by {@link
 * #checkpoint}. After a {@link io.heliograph.base.file.StorageException} on the consumer thread,
 * the store accepts no more data. When reopened, it resumes from its last checkpoint.
 *
 * <p>All modifications are confined to the consumer thread; any thread may read snapshots and
 * positions. With several lanes the consumer thread only queues work, and a failure is thrown by a
 * later call.
 *
 * @param <R> the store's rows
 */
public final class PageStore<R extends StripeRows> implements AutoCloseable {

  /** How often the consumer waits for busy lanes in order to run store-wide maintenance. */
  private static final long MAINTENANCE_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

  /** Free space that the store's manifest needs. Writing it lets the log delete segments. */
  private static final long MANIFEST_BYTES = 64 << 10;

  /** The index writers of a store may take this fraction of the live rows' memory in addition. */
  private static final int WRITER_DIVISOR = 8;

  private final StoreSetup setup;
  private final PageStoreConfig config;
  private final PageStoreEnvironment environment;
  private final IntFunction<R> rows;
  private final ConcurrentNavigableMap<StripeKey, Stripe<R>> stripes =
      new ConcurrentSkipListMap<>();
  private final ConsumerState notes;
  private final StorePosition position;
  private final StoreLanes<R> lanes;
  private final StoreViews<R> views;
  private final Deletions deletions = new Deletions();
  private final ExpiredPartitions expired;
  private final Evictions evictions = new Evictions(deletions);
  private final ThinningLedger ledger;
  private final Thinnings thinnings;
  private final Compactions compactions;

  /** The log's time, derived from the frames received since the store was opened. */
  private OptionalLong logUnixNanos = OptionalLong.empty();

  private volatile FrozenEditor frozenEditor = FrozenEditor.NONE;
  private volatile Consumer<NewPage> pageListener = _ -> {};
  private long lastMaintenanceNanos;
  private boolean wasDiskFull;
  private boolean needsSealingRetry;

  /** Stripes that stay visible to readers until a rollback has replaced them. */
  private final Set<Stripe<R>> abandoned = new LinkedHashSet<>();

  private PageStore(
      String signal,
      Path directory,
      PageStoreConfig config,
      PageStoreEnvironment environment,
      IntFunction<R> rows,
      ConsumerState notes) {
    this.setup =
        new StoreSetup(
            directory,
            signal,
            config,
            environment,
            new RemotePartitions(environment.remote()),
            new ChangeTracker(),
            page -> pageListener.accept(page));
    this.config = config;
    this.environment = environment;
    this.rows = rows;
    this.notes = notes;
    this.position = new StorePosition(setup, notes);
    this.lanes =
        new StoreLanes<>(
            environment.threads(), position, environment.memory().limitBytes() / WRITER_DIVISOR);
    this.views = new StoreViews<>(stripes, position, notes, environment);
    this.ledger = new ThinningLedger(setup.directory(), environment.inventory());
    this.thinnings = new Thinnings(ledger, views::stripesOf, deletions, environment);
    this.compactions = new Compactions(stripes.values(), deletions, position, environment);
    this.expired = new ExpiredPartitions(environment, thinnings::status);
    this.lastMaintenanceNanos = environment.nanoTime().getAsLong();
  }

  /**
   * Opens a directory: rolls every live partition back to its last commit, deletes leftovers,
   * quarantines corrupt partitions and resumes sealing.
   *
   * @param signal written to manifests, such as {@code traces}
   * @param rows creates the rows of a new stripe, given its worker
   * @param notes the consumer's state, which is restored to its last committed value
   */
  public static <R extends StripeRows> PageStore<R> open(
      String signal,
      Path directory,
      PageStoreConfig config,
      PageStoreEnvironment environment,
      IntFunction<R> rows,
      ConsumerState notes) {
    PageStore<R> store = new PageStore<>(signal, directory, config, environment, rows, notes);

    store.inventory().afterOpening(store.openFiles());
    return store;
  }

  /** Returns the partitions that the inventory withholds. */
  private Set<Path> openFiles() {
    Set<Path> withheld = inventory().beforeOpening();
    thinnings.reload();
    StoreDirectory found =
        StoreDirectory.open(setup.directory(), setup.remote(), inventory(), withheld);
    views.found(found.corrupt(), StoreManifest.corruption(setup.directory()));
    position.restore(found.manifest());
    lanes.clear();
    found.stripes().forEach(this::adopt);
    lanes.followPosition();
    return found.withheld();
  }

  /** The record of the store's files. May be called from any thread. */
  public Inventory inventory() {
    return environment.inventory();
  }

  /**
   * Rolls back to the last checkpoint, like closing and reopening. Readers continue to see the
   * committed data, flagged as incomplete. Must be called on the consumer thread.
   *
   * @throws StorageUnavailableException if a disk operation fails; the caller must retry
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
    Map<StripeKey, Stripe<R>> before = new TreeMap<>(stripes);
    abandoned.addAll(before.values());
    closeAll(abandoned, Stripe::abandon);
    Set<Path> withheld = openFiles();
    before.forEach(stripes::remove);
    abandoned.forEach(Stripe::endViews);
    abandoned.clear();
    inventory().afterOpening(withheld);
    needsSealingRetry = false;
  }

  private void adopt(StripeKey key, StoreDirectory.FoundStripe found) {
    Stripe<R> stripe = newStripe(key, found.endOffset());
    stripe.adopt(found.sealed(), found.live());
    found.closed().forEach(stripe::resumeSealing);
    stripe.publish();
    // Must come last: until here, readers see the stripe that this one replaces.
    stripes.put(key, stripe);
  }

  private Stripe<R> newStripe(StripeKey key, long endOffset) {
    int worker = lanes.workerOf(key.tenant(), key.lane());
    LaneStripes<R> lane = lanes.lane(worker);
    Stripe<R> stripe = new Stripe<>(setup, key, rows.apply(worker), endOffset, lane);
    lane.add(stripe);
    return stripe;
  }

  /** How frames are divided among lanes. May be called from any thread. */
  public LaneRule laneRule() {
    return position.lanes().rule();
  }

  /**
   * Changes the rule for the frames after this one. Ends all partitions before the frame and
   * commits that together with the new rule. Must be called on the consumer thread.
   */
  public void changeLanes(LogPosition frame, LaneRule rule) {
    if (rule.equals(laneRule()) || frame.offset() < position.lanes().sinceOffset()) {
      return;
    }
    lanes.each(lane -> lane.endPartitions(frame));
    lanes.await();
    applied(frame.partition(), frame.offset() + 1);
    Set<String> ahead =
        tenants().stream().filter(tenant -> hasPassed(tenant, frame)).collect(toSet());
    position.lanes().change(rule, frame.offset() + 1, ahead);
    position.notesChanged();
    checkpoint();
  }

  /**
   * Returns the number of lanes among which a frame must be divided. If the tenant's load changes
   * that number, ends its partitions before the frame and commits that together with the new
   * number. Must be called on the consumer thread, before {@link #keep}.
   */
  public int route(String tenant, LogPosition frame, long receivedUnixNanos, long payloadBytes) {
    LaneRouting routing = position.lanes();
    int wanted = routing.count(tenant, frame.offset(), receivedUnixNanos, payloadBytes);
    if (wanted != routing.lanesOf(tenant)) {
      lanes.await();
      if (!hasPassed(tenant, frame)) {
        views.stripesOf(tenant).forEach(stripe -> stripe.endPartitionIfAny(frame.offset()));
        applied(frame.partition(), frame.offset());
        routing.change(tenant, wanted, frame.offset());
        position.notesChanged();
        checkpoint();
      }
    }
    return routing.lanesOf(tenant);
  }

  /** Whether one of the tenant's stripes has applied the frame. The lanes must be idle. */
  private boolean hasPassed(String tenant, LogPosition frame) {
    return views.stripesOf(tenant).stream().anyMatch(stripe -> !stripe.accepts(frame.offset()));
  }

  /**
   * Whether the tenant's frames can be added: it already has data, or the tenant limit is not
   * reached. Must be called on the consumer thread.
   */
  public boolean admits(String tenant) {
    return !views.stripesOf(tenant).isEmpty() || tenants().size() < config.maxTenants();
  }

  /**
   * Returns a frame's payload in a buffer that stays valid for the lanes that {@link #add} its
   * rows. Must be called on the consumer thread.
   *
   * @return a slice of an array
   */
  public ByteBuffer keep(byte[] payload, int offset, int length) {
    return lanes.keep(payload, offset, length);
  }

  /**
   * Queues one lane's rows of the frame that was last {@link #received}. The lane skips them if it
   * already has them. Must be called on the consumer thread.
   *
   * @throws CapacityExceededException if there are too many tenants
   * @throws IllegalArgumentException if the tenant name is invalid
   */
  public void add(String tenant, LogPosition frame, long receivedUnixNanos, LanePart<R> part) {
    if (position.lanes().isCommitted(tenant, frame.offset())) {
      return;
    }
    Stripe<R> stripe = stripe(tenant, frame.partition(), part.lane());
    lanes.add(
        stripe,
        () -> {
          if (stripe.accepts(frame.offset())) {
            stripe.beginFrame(frame.offset(), part.payloadBytes());
            part.rows().accept(stripe);
            stripe.endFrame(frame.offset(), receivedUnixNanos, part.payloadBytes());
          }
        });
  }

  /** Returns the stripe for a tenant, log partition and lane, creating it if necessary. */
  Stripe<R> stripe(String tenant, int logPartition, int lane) {
    StripeKey key =
        new StripeKey(tenant, logPartition, new Lane(lane, position.lanes().lanesOf(tenant)));
    Stripe<R> stripe = stripes.get(key);
    if (stripe != null) {
      return stripe;
    }
    TenantName.check(tenant);
    if (!admits(tenant)) {
      throw new CapacityExceededException(
          "too many tenants: " + tenants().size() + " (expected: <= " + config.maxTenants() + ")");
    }
    Stripe<R> created = newStripe(key, 0);
    stripes.put(key, created);
    return created;
  }

  /**
   * Announces the next frame and ends the partitions that have reached their maximum age, before
   * that frame. Must be called for every frame that the store receives, from any tenant and
   * including time frames. Must be called on the consumer thread.
   */
  public void received(LogPosition position, long unixNanos) {
    long before = logUnixNanos.orElse(Long.MAX_VALUE);
    long now = LogTime.after(before, unixNanos);
    logUnixNanos = OptionalLong.of(now);
    lanes.received(position, unixNanos, now < before);
  }

  /**
   * Records that every frame of the log partition below {@code end} was applied or is irrelevant to
   * this store. Must be called on the consumer thread.
   */
  public void applied(int logPartition, long end) {
    position.apply(logPartition, end);
  }

  /** The stripes of all tenants. The lanes must be idle. */
  Collection<Stripe<R>> stripes() {
    return stripes.values();
  }

  /**
   * Runs an action on every stripe, in the stripe's lane and between two frames. Must be called on
   * the consumer thread.
   */
  public void forEachStripe(Consumer<Stripe<R>> step) {
    lanes.each(lane -> lane.stripes().forEach(step));
  }

  /**
   * Makes everything applied so far visible to new snapshots, once all lanes have caught up. Called
   * on the consumer thread for each batch.
   *
   * @param onVisible called by one of the lanes when the data is visible; calls are sequential and
   *     in order
   */
  public void publish(Consumer<LogEnds> onVisible) {
    LogEnds ends = position.applied();
    Queue<Map.Entry<String, WrittenTimes>> written = new ConcurrentLinkedQueue<>();
    lanes.submitToAll(
        lane -> {
          for (Stripe<R> stripe : lane.stripes()) {
            stripe.publishIfStale();
            stripe.takeWritten().ifPresent(times -> written.add(Map.entry(stripe.tenant(), times)));
          }
        },
        () -> {
          views.show(ends);
          // Not earlier: a search skips the rows of frames that some lane has not published.
          written.forEach(times -> changes().added(times.getKey(), times.getValue()));
          onVisible.accept(ends);
        });
  }

  /** Waits until the lanes have finished all queued work. Must be called on the consumer thread. */
  public void await() {
    lanes.await();
  }

  private void commitPosition() {
    position.commit(logPartition ->
        stripes.values().stream()
            .filter(stripe -> stripe.logPartition() == logPartition)
            .mapToLong(Stripe::firstUncommitted)
            .min()
            .orElse(Long.MAX_VALUE));
    lanes.followPosition();
  }

  /**
   * Makes the next {@link #work} write the consumer's notes. Must be called on the consumer thread.
   */
  public void notesChanged() {
    position.notesChanged();
  }

  /**
   * Starts at {@code offset} in a log in which the store has no position yet. Must be called on the
   * consumer thread.
   */
  public void beginAt(int logPartition, long offset) {
    position.beginAt(logPartition, offset);
  }

  /**
   * Runs periodic work: writes checkpoints, installs sealed partitions and drops expired ones. Call
   * after each batch and at least once per second, never in the middle of a frame. Must be called
   * on the consumer thread.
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
        || thinnings.hasWork()
        || compactions.hasWork()
        || nowNanos - lastMaintenanceNanos >= MAINTENANCE_INTERVAL_NANOS) {
      lanes.await();
      lastMaintenanceNanos = nowNanos;
      runMaintenance(now);
    }
  }

  /** Runs store-wide maintenance. All lanes must be idle. */
  private void runMaintenance(Instant now) {
    evictions.step();
    deletions.step(lastMaintenanceNanos);
    compactions.step();
    dropExpired();
    thinnings.step(lastMaintenanceNanos, position.committed().end(0));
    watchSealing();
    if (position.isDue(now) && disk().freeBytes() >= MANIFEST_BYTES) {
      commitPosition();
    }
  }

  /**
   * Queues a deletion of a tenant's rows, which {@link #work} executes. Everything applied so far
   * must be committed. Quarantined partitions are not changed. Must be called on the consumer
   * thread.
   *
   * @param end the first frame whose rows are kept
   * @param whenDone runs on the consumer thread once the rows are invisible to readers and durably
   *     deleted
   * @return completes after {@code whenDone}. Fails if a disk operation fails, a partition is
   *     corrupt or the store is closed first. Also fails if an object cannot be read, in which case
   *     the deletion is retried
   */
  public CompletableFuture<DeletedRows> delete(
      String tenant, LogPosition end, PageEdit edit, Runnable whenDone) {
    List<Stripe<R>> affected =
        views.stripesOf(tenant).stream()
            .filter(stripe -> stripe.logPartition() == end.partition())
            .toList();
    // A deletion that resumes at startup is queued before the editor is set.
    PartitionDeleter deleter =
        new PartitionDeleter(
            edit, end.offset(), rows -> frozenEditor.edit(rows), environment.clock());
    Deletion deletion = new Deletion(new Deletion.Rows(tenant, end, deleter), affected, whenDone);
    deletions.add(deletion);
    return deletion
        .outcome()
        .thenApply(rows ->
            new DeletedRows(
                rows,
                Stream.concat(
                        Stream.concat(
                                views.missing(tenant).stream(),
                                inventory()
                                    .warnings(tenant, Long.MIN_VALUE, Long.MAX_VALUE)
                                    .stream())
                            .map(Warning::text),
                        deletion.warnings().stream())
                    .toList()));
  }

  /**
   * Ends a tenant's partitions before a deletion's frame, if sealing merges their pages. A deletion
   * edits whole pages, so none may have rows from both sides of it. Must be called on the consumer
   * thread.
   */
  public void endMergedPartitions(String tenant, LogPosition deletion) {
    lanes.await();
    views.stripesOf(tenant).stream()
        .filter(stripe ->
            stripe.logPartition() == deletion.partition() && stripe.rows().mergers().isPresent())
        .forEach(stripe -> stripe.endPartitionIfAny(deletion.offset()));
  }

  /** Whether {@link #work} has a deletion that is not failed or paused. Consumer thread. */
  public boolean isDeleting() {
    return deletions.isWorking();
  }

  /** Sets the listener that the lanes call, concurrently, with each page of new rows. */
  public void onNewPage(Consumer<NewPage> listener) {
    pageListener = listener;
  }

  /** Sets how deletions edit frozen rollups. Must be called before the first {@link #work}. */
  public void editFrozenWith(FrozenEditor editor) {
    frozenEditor = editor;
  }

  /**
   * Keeps a tenant's partitions for at least a period, from now on and across restarts. Must be
   * called on the consumer thread.
   *
   * @param thinningAges the ages at which decisions are expected, ascending
   */
  public void extendRetention(
      String tenant, LogPosition frame, Duration period, List<Duration> thinningAges) {
    ledger.extend(frame.offset(), tenant, period, thinningAges);
  }

  /** The configured limits with the tenants' extensions. May be called from any thread. */
  public Retention retention() {
    return ledger.extend(config.retention());
  }

  /**
   * Records a part of a thinning decision, which {@link #thin} and {@link #work} execute once it is
   * complete. Must be called on the consumer thread.
   */
  public void receiveThinning(String tenant, LogPosition frame, DecisionPart part) {

    ledger.receive(frame.offset(), tenant, part);
  }

  /**
   * Rewrites the next partition that a decision applies to, for {@link #work} to install. It may
   * take minutes, and must be called on a thread other than the consumer's.
   *
   * @return false if no partition is waiting
   */
  public boolean thin(Thinnings.Worker worker) {
    return thinnings.run(worker);
  }

  /**
   * Compacts the next partition that needs it, for {@link #work} to install. It may take minutes,
   * and must be called by one thread at a time.
   *
   * @return false if no partition is waiting
   */
  public boolean compact(Compactions.Worker worker) {
    return compactions.run(worker);
  }

  /** The state from which a tenant's decisions are planned. May be called from any thread. */
  public ThinningStatus thinningStatus(String tenant) {
    return thinnings.status(tenant, visible().end(0));
  }

  /** The files of extensions and decisions. Must be called on the consumer thread. */
  List<Path> thinningFiles() {
    return ledger.files();
  }

  /** See {@link ExpiredPartitions#cutOff}. */
  public void cutOff(String tenant, long unixNanos) {
    expired.cutOff(tenant, unixNanos);
  }

  /** Size limits apply even before the first frame; age limits need the log's time. */
  private void dropExpired() {
    long now = environment.guard().retentionTime(logUnixNanos.orElse(0));
    Lifetime lifetime =
        new Lifetime(
            setup.signal(), config.retention(), environment.guard().rules(), ledger::extension);
    if (expired.drop(stripes.values(), lifetime, now, !deletions.isWorking())) {
      forgetExpiredGaps(now, lifetime);
    }
  }

  /** A gap can be older than all stored rows and still within its period. */
  private void forgetExpiredGaps(long nowUnixNanos, Lifetime lifetime) {
    Duration age =
        Retention.extend(retention().longestAge(), lifetime.rules().longest(setup.signal()));
    if (lifetime.rules().isKnown() && age.isPositive()) {
      notes.forget(
          stripes.values().stream()
              .mapToLong(Stripe::earliestUnixNanos)
              .reduce(nowUnixNanos - age.toNanos(), Math::min));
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
   * Whether sealing failed on a full disk that now has space again. A {@link #rollBack} then
   * retries the sealing. Must be called on the consumer thread.
   */
  public boolean needsSealingRetry() {
    return needsSealingRetry;
  }

  private void watchSealing() {
    if (disk().isFull()) {
      wasDiskFull = true;
    } else if (wasDiskFull) {
      wasDiskFull = false;
      needsSealingRetry =
          stripes.values().stream().anyMatch(stripe -> stripe.sealingFailure().isPresent());
    }
  }

  /**
   * Makes everything applied so far durable in partitions. Must be called on the consumer thread.
   */
  public void checkpoint() {
    forEachStripe(Stripe::checkpoint);
    lanes.await();
    commitPosition();
  }

  /**
   * Starts a snapshot that hard-links the store's files as of its last checkpoint. May be called
   * from any thread.
   */
  public StoreSnapshot snapshotFiles(FileLinks links) {
    return new PageStoreSnapshot(this, setup.directory(), links);
  }

  /**
   * Exposes the sealed partitions for upload and eviction; {@link #work} evicts. May be called from
   * any thread.
   */
  public SealedStore sealedStore() {
    return new SealedPartitions(stripes.values(), deletions, evictions, thinnings);
  }

  /** Whether a {@link #rollBack} has begun and not ended. Must be called on the consumer thread. */
  boolean isRollingBack() {
    return !abandoned.isEmpty();
  }

  /**
   * The frames that this store no longer needs the log to retain. May be called from any thread.
   */
  public LogEnds checkpointed() {
    return position.committed();
  }

  /**
   * The frames of all tenants that are fully visible to new snapshots. Empty before the first
   * {@link #applied}, because uncommitted frames are replayed after the store is opened. Any
   * thread.
   */
  public LogEnds visible() {
    return views.visible();
  }

  /**
   * The lowest offset from which no tenant has applied any frame. May be called from any thread.
   */
  public long passedOffset(int logPartition) {
    return views.passedOffset(logPartition);
  }

  /**
   * Returns a snapshot of the tenant's searchable rows, which is empty for an unknown tenant. The
   * caller must close it. May be called from any thread.
   */
  public SearchSnapshot snapshot(TenantScope scope) {
    return snapshot(scope, lane -> true);
  }

  /** Returns a snapshot of selected lanes, for a read that knows which lanes hold its rows. */
  public SearchSnapshot snapshot(TenantScope scope, Predicate<Lane> isRead) {
    return views.snapshot(scope, isRead);
  }

  /**
   * Declares a backlog: results of all tenants are incomplete until the frames below {@code end}
   * are visible. Call before the first frame.
   *
   * @param reason a human-readable reason
   */
  public void behind(int logPartition, long end, String reason) {
    views.behind(logPartition, end, reason);
    changes().reset();
  }

  /** The event times at which rows were added or removed. May be called from any thread. */
  public ChangeTracker changes() {
    return setup.changes();
  }

  /**
   * Whether the store has no rows, and knows of none that are lost. May be called from any thread.
   */
  public boolean isEmpty() {
    return stripes.isEmpty() && corrupt().isEmpty() && inventory().findings().isEmpty();
  }

  /** The tenants that have data. May be called from any thread. */
  public List<String> tenants() {
    return views.tenants();
  }

  /**
   * The partitions quarantined as corrupt, at this or an earlier startup. May be called from any
   * thread.
   */
  public List<QuarantinedPartition> corrupt() {
    return views.corrupt();
  }

  /** The sizes of a tenant's partitions. May be called from any thread. */
  public List<UnitSize> partitionSizes(String tenant) {
    try (SearchSnapshot snapshot = snapshot(TenantScope.all(tenant))) {
      return snapshot.partitionSizes();
    }
  }

  /** The amount of data stored for a tenant. May be called from any thread. */
  public StorageTotals storageTotals(String tenant) {
    try (SearchSnapshot snapshot = snapshot(TenantScope.all(tenant))) {
      return snapshot.storageTotals();
    }
  }

  /**
   * Closes without a checkpoint, so uncommitted rows are replayed from the log. For a fast restart,
   * call {@link #checkpoint()} first. Consumer thread, or any thread after it has ended.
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
    closeAll(stripes.values(), Stripe::close);
  }

  /** Releases a stripe's files. */
  private interface Closing<R extends StripeRows> {
    void close(Stripe<R> stripe) throws IOException;
  }

  private void closeAll(Collection<Stripe<R>> all, Closing<R> closing) {
    IOException failure = new IOException("some stripes could not be closed");
    for (Stripe<R> stripe : all) {
      try {
        closing.close(stripe);
      } catch (IOException e) {
        failure.addSuppressed(e);
      }
    }
    if (failure.getSuppressed().length > 0) {
      throw new StorageUnavailableException("cannot close store: " + setup.directory(), failure);
    }
  }
}
