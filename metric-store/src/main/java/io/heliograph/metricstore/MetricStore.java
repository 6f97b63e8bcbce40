package io.heliograph.metricstore;

import com.google.common.collect.SetMultimap;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.base.warning.Warning;
import io.heliograph.consumer.SignalStore;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.deletion.RuleCompiler;
import io.heliograph.metricstore.manifest.TenantRetention;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.SelectionCache;
import io.heliograph.metricstore.read.SeriesOwnership;
import io.heliograph.metricstore.span.LatencyThresholds;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.SealedBlocks;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.metricstore.write.SeriesShares;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.SizeDrops;
import io.heliograph.storage.UnitSize;
import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.storage.remote.RemoteReadException;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores and queries metrics. {@link #consumer} reads data points from the ingest log; the methods
 * of {@link StoredMetrics} find series, points and exemplars.
 *
 * <p>If two points have the same series and timestamp, the last one applied wins; an identical
 * point has no effect. Thread-safe.
 */
public final class MetricStore extends StoredMetrics implements SignalStore, LimitSource {

  /** The number of threads that checkpoints and compaction can use. */
  public static final int BACKGROUND_THREADS = 2;

  /** How long a response waits for {@link #verdict}. */
  public static final Duration VERDICT_TIMEOUT = Duration.ofSeconds(20);

  private final @Nullable ExecutorService ownedBackground;
  private final BlockCatalog catalog;
  private final PointIngest ingest;
  private final Consumer<CorruptFileException> corruption;
  private volatile BooleanSupplier mayAdmit = () -> true;

  private MetricStore(
      MetricStoreConfig config,
      @Nullable ExecutorService ownedBackground,
      BlockCatalog catalog,
      PointIngest ingest) {
    Consumer<CorruptFileException> corruption = quarantineHandler(ingest);

    super(
        catalog::tenant,
        ingest.log()::omissions,
        new ReadSession.Environment(
            catalog.cache(),
            new SelectionCache(config.indexCacheBytes() / 4),
            corruption,
            ingest.log()::gapWarnings,
            catalog.inventory(),
            SeriesOwnership.ALL,
            Optional.empty(),
            Optional.empty()),
        new ConcurrentHashMap<>());
    this.ownedBackground = ownedBackground;
    this.catalog = catalog;
    this.ingest = ingest;
    this.corruption = corruption;
  }

  /**
   * Opens the store in {@code directory}, which is created if it does not exist.
   *
   * @param clock schedules checkpoints
   */
  public static MetricStore open(MetricStoreConfig config, Path directory, InstantSource clock) {
    ExecutorService background =
        Executors.newFixedThreadPool(
            BACKGROUND_THREADS, Thread.ofPlatform().name("metric-blocks-", 0).factory());
    try {
      return open(
          config,
          directory,
          clock,
          BlockThreads.of(background),
          RemoteObjects.NONE,
          RetentionGuard.none(),
          RuleCompiler.NONE,
          Inventory.NONE,
          background);
    } catch (RuntimeException e) {
      background.shutdown();
      throw e;
    }
  }

  /**
   * Opens the store with an executor that the caller owns.
   *
   * @param background runs checkpoints and compaction; with {@link #BACKGROUND_THREADS} threads no
   *     checkpoint waits for compaction
   */
  public static MetricStore open(
      MetricStoreConfig config, Path directory, InstantSource clock, Executor background) {
    return open(config, directory, clock, background, RemoteObjects.NONE);
  }

  /**
   * Opens a store whose sealed blocks may be evicted. Opening makes no object store request.
   *
   * @param remote the remote objects, which are read by queries and compaction, never to apply a
   *     frame or write a checkpoint
   */
  public static MetricStore open(
      MetricStoreConfig config,
      Path directory,
      InstantSource clock,
      Executor background,
      RemoteObjects remote) {
    return open(
        config,
        directory,
        clock,
        BlockThreads.of(background),
        remote,
        RetentionGuard.none(),
        RuleCompiler.NONE);
  }

  /**
   * Opens a store whose retention is safe with a wrong clock and still works if the disk is full.
   *
   * @param compiler evaluates retention rules; stores that are opened without one support none
   */
  public static MetricStore open(
      MetricStoreConfig config,
      Path directory,
      InstantSource clock,
      BlockThreads background,
      RemoteObjects remote,
      RetentionGuard guard,
      RuleCompiler compiler) {
    return open(config, directory, clock, background, remote, guard, compiler, Inventory.NONE);
  }

  /** Opens a store that records its files in an inventory. */
  public static MetricStore open(
      MetricStoreConfig config,
      Path directory,
      InstantSource clock,
      BlockThreads background,
      RemoteObjects remote,
      RetentionGuard guard,
      RuleCompiler compiler,
      Inventory inventory) {
    return open(config, directory, clock, background, remote, guard, compiler, inventory, null);
  }

  private static MetricStore open(
      MetricStoreConfig config,
      Path directory,
      InstantSource clock,
      BlockThreads background,
      RemoteObjects remote,
      RetentionGuard guard,
      RuleCompiler compiler,
      Inventory inventory,
      @Nullable ExecutorService owned) {
    BlockCatalog catalog =
        BlockCatalog.open(
            directory,
            remote,
            new PageCache(config.indexCacheBytes()),
            config.capacity(),
            compiler,
            inventory);
    PointIngest ingest = new PointIngest(config, clock, background, catalog, guard);
    return new MetricStore(config, owned, catalog, ingest);
  }

  /** The log consumer for points; it is closed with the store. */
  @Override
  public LogConsumer consumer() {
    return ingest;
  }

  @Override
  public Signal signal() {
    return Signal.METRICS;
  }

  @Override
  public long sizeBytes(String tenant) {
    return statistics(tenant).blockBytes();
  }

  @Override
  public long sizeBytes() {
    return statistics().blockBytes();
  }

  /** The data that size limits have dropped in any store of this server. */
  public SizeDrops sizeDrops() {
    return ingest.sizeDrops();
  }

  /** The times at which points were added or removed. */
  public ChangeTracker changes() {
    return catalog.changes();
  }

  /**
   * Loads the indexes of the newest local blocks, which the first query would have to load, until
   * they take {@code bytesMax}.
   *
   * @return the memory of these indexes
   */
  public long loadNewestIndexes(long bytesMax) {
    return NewestIndexes.load(catalog, bytesMax);
  }

  /** The sealed blocks, for upload to an object store. */
  @Override
  public SealedStore sealedStore() {
    return new SealedBlocks(catalog, corruption);
  }

  /** The log's time at the last checkpoint, in nanoseconds since the epoch; 0 before the first. */
  public long checkpointedUnixNanos() {
    return catalog.log().unixNanos();
  }

  /** The gaps: ranges of log frames that the store did not receive. */
  @Override
  public List<LogEntry.Gap> gaps() {
    return ingest.log().gaps();
  }

  /** The warnings about gaps that a read of a time range has. */
  public List<Warning> gapWarnings(TimeRange range) {
    return ingest.log().gapWarnings(range.startUnixNanos(), range.endUnixNanos());
  }

  /**
   * Writes the heads to blocks, publishes the blocks and waits until they are durable.
   *
   * @throws StorageUnavailableException if the write fails
   */
  public void checkpoint() {
    ingest.checkpoint();
  }

  private static Consumer<CorruptFileException> quarantineHandler(PointIngest ingest) {
    Set<String> reported = ConcurrentHashMap.newKeySet();
    return corruption -> {
      if (!RemoteReadException.isCauseOf(corruption) && reported.add(corruption.path())) {
        ingest.quarantine(corruption);
      }
    };
  }

  /** The tenants that have had points. */
  @Override
  public List<String> tenants() {
    return catalog.tenants().stream().map(Tenant::name).toList();
  }

  /** The tenants that count towards the limit: those with a frame within their retention period. */
  @Override
  public List<String> admittedTenants() {
    return ingest.log().admittedTenants(appliedUnixNanos());
  }

  /**
   * The number of series that count towards a tenant's limit now: the series of its fullest open
   * generation.
   */
  public int activeSeries(String tenant) {
    return catalog.tenant(tenant).stream()
        .flatMap(known -> known.view().generations().stream())
        .filter(view -> !view.isEnded())
        .map(GenerationView::generation)
        .mapToInt(generation -> generation.size().counted())
        .max()
        .orElse(0);
  }

  public SeriesUse seriesUse(String tenant) {
    return new SeriesUse(
        activeSeries(tenant),
        ingest.quotas().reservedSeries(tenant),
        ingest.quotas().allowedSeries(tenant));
  }

  /** The effects of a tenant's retention rules, up to the last applied frame. */
  public TenantRetention retention(String tenant) {
    return ingest.log().rules().of(tenant);
  }

  /** The state from which a tenant's retention rules are planned. */
  public SeriesThinningStatus thinningStatus(String tenant) {
    return SeriesThinningStatus.of(
        retention(tenant),
        catalog.tenant(tenant).map(known -> known.view().sealed()).orElse(List.of()));
  }

  /** The sizes of a tenant's sealed blocks, which count towards its size limit. */
  public List<UnitSize> blockSizes(String tenant) {
    return catalog.tenant(tenant).stream()
        .flatMap(known -> known.view().sealed().stream())
        .map(
            block -> new UnitSize(block.entry().greatestTimeUnixNanos(), block.entry().sizeBytes()))
        .toList();
  }

  /**
   * The series of all tenants that count towards {@link #seriesLimit}; long labels raise the count
   * above the actual number.
   */
  public long totalSeries() {
    return catalog.tenants().stream().mapToLong(SeriesShares::used).sum();
  }

  /** The timestamps that a tenant's points may have in a request. Other points are dropped. */
  public TimeRange acceptedTimes(String tenant, long receivedUnixNanos) {
    return ingest.intake().acceptedTimes(tenant, receivedUnixNanos);
  }

  /** The limits on series and on span metrics. Waits for the frame that is being applied. */
  @Override
  public List<LimitUse> limitUses() {
    return ingest.limitUses();
  }

  /** Makes the store report no room unless all its replicas read admitted frames. */
  public void admitWhen(BooleanSupplier doAllReplicas) {
    mayAdmit = doAllReplicas;
  }

  /** The room for the new series of all tenants. Does not block. */
  public SeriesRoom room() {
    return mayAdmit.getAsBoolean() ? ingest.quotas().room() : SeriesRoom.NONE;
  }

  /**
   * The verdict on a recent frame of points that is not admitted. It completes on the consumer's
   * thread, or fails after {@link #VERDICT_TIMEOUT}.
   */
  public CompletableFuture<SeriesVerdict> verdict(long offset) {
    return ingest.verdicts().await(offset);
  }

  /** The server-wide series limit that applies now. */
  public int seriesLimit() {
    return ingest.quotas().seriesLimit();
  }

  /**
   * A tenant's dropped points since startup, by reason: {@code series_limit}, {@code too_old},
   * {@code too_new}.
   */
  public Map<String, Long> droppedPoints(String tenant) {
    return catalog.tenant(tenant).map(known -> known.limited().dropped()).orElse(Map.of());
  }

  /** The late spans and dropped points of a tenant, by reason and name. */
  public List<Omission> omissions(String tenant) {
    return Omission.of(ingest.log().omissions().of(tenant));
  }

  /** When a tenant last sent a point that was dropped at a series limit; 0 if it has not. */
  public long lastLimitDropUnixNanos(String tenant) {
    return catalog.tenant(tenant).map(known -> known.limited().lastDropUnixNanos()).orElse(0L);
  }

  /**
   * The watermark of a tenant's span metrics, {@code traces_spanmetrics_*}: the end of the last
   * complete ten-second step, in nanoseconds since the epoch; 0 if there is none.
   */
  public long spanStepsEnd(String tenant) {
    return ingest.log().spans().closedEndUnixNanos(tenant);
  }

  /** The thresholds at which span metrics count a tenant's spans. */
  public LatencyThresholds latencyThresholds(String tenant) {
    return ingest.log().spans().thresholds(tenant);
  }

  /** The log's time at the last applied frame; 0 if there was none since startup. */
  public long appliedUnixNanos() {
    return ingest.appliedUnixNanos();
  }

  /** The tenants for which {@link #spanStepsEnd} is not 0. */
  public Set<String> spanTenants() {
    return ingest.log().spans().tenants();
  }

  /** The error patterns that span metrics have counted but not yet written, by service. */
  public SetMultimap<String, String> openErrorPatterns(String tenant) {
    return ingest.openErrorPatterns(tenant);
  }

  /**
   * The outcomes of deletion frames. Once a deletion is reported, new reads no longer see its
   * points, even after a crash; the bytes are removed from disk soon after. A deletion that affects
   * evicted blocks is reported only after they have been read.
   */
  public Outcomes<DeletedSeries> deletions() {
    return ingest.deletions();
  }

  /** Returns the statistics of all tenants. */
  public MetricStoreStatistics statistics() {
    StatisticsCollector collector = new StatisticsCollector();
    catalog.tenants().forEach(collector::add);
    return ingest.intake().statistics(collector);
  }

  /**
   * Returns one tenant's blocks, sizes, timestamps and limited metrics. The other counters cover
   * all tenants since startup.
   */
  public MetricStoreStatistics statistics(String tenant) {
    StatisticsCollector collector = new StatisticsCollector();
    catalog.tenant(tenant).ifPresent(collector::add);
    return ingest.intake().statistics(collector);
  }

  /**
   * Checkpoints and closes the store. Points that could not be written are replayed from the log.
   */
  @Override
  public void close() {
    if (!ingest.close()) {
      return;
    }
    if (ownedBackground != null) {
      ownedBackground.close();
    }
    catalog.close();
  }
}
