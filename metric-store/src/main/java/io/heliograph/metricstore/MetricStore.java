package io.heliograph.metricstore;

import com.google.common.math.LongMath;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.metricstore.read.IndexCache;
import io.heliograph.metricstore.read.ReadMetrics;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.read.SelectionCache;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.SealedBlocks;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.metricstore.write.SeriesShares;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.storage.remote.RemoteReadException;
import io.heliograph.storage.remote.SealedStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * All metrics: {@link #consumer} takes data points from the ingest log, all else finds them, their
 * series and exemplars.
 *
 * <p>Reads see whole frames as soon as they are applied. They run on the calling thread, any number
 * at once. Each takes a budget; when its time or bytes are used up, the answer ends early and says
 * so, and when its memory is, the read fails. A tenant that was never seen has no metrics.
 *
 * <p>Of two points of one series and time the one that was applied last counts; one with the same
 * bits changes nothing. Thread-safe.
 */
public final class MetricStore implements AutoCloseable {

  /** Threads that checkpoints and compaction can use. */
  public static final int BACKGROUND_THREADS = 2;

  private static final long EXEMPLAR_DELAY_NANOS = Duration.ofHours(1).toNanos();

  private final @Nullable ExecutorService ownedBackground;
  private final BlockCatalog catalog;
  private final PointIngest ingest;
  private final ReadSession.Environment environment;
  private final Set<String> reportedDamage = ConcurrentHashMap.newKeySet();

  /** Of tenants that have points, which are bounded. */
  private final Map<String, ReadMetrics> reads = new ConcurrentHashMap<>();

  private MetricStore(
      MetricStoreConfig config,
      @Nullable ExecutorService ownedBackground,
      BlockCatalog catalog,
      PointIngest ingest) {
    this.ownedBackground = ownedBackground;
    this.catalog = catalog;
    this.ingest = ingest;
    environment =
        new ReadSession.Environment(
            new IndexCache(config.indexCacheBytes()),
            new SelectionCache(config.indexCacheBytes() / 4),
            this::setAside,
            ingest::lacks);
  }

  /**
   * Opens the store in {@code directory}, which is created if it does not exist.
   *
   * @param clock for the pace of checkpoints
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
          background,
          RemoteObjects.NONE,
          RetentionGuard.none(),
          background);
    } catch (RuntimeException e) {
      background.shutdown();
      throw e;
    }
  }

  /**
   * Opens the store with threads of its owner.
   *
   * @param background runs checkpoints and compaction; with {@link #BACKGROUND_THREADS} threads no
   *     checkpoint waits for compaction
   */
  public static MetricStore open(
      MetricStoreConfig config, Path directory, InstantSource clock, Executor background) {
    return open(config, directory, clock, background, RemoteObjects.NONE);
  }

  /**
   * The same for a store whose sealed blocks may be evicted. It makes no request.
   *
   * @param remote is read by reads and by compaction, never for a frame or a checkpoint
   */
  public static MetricStore open(
      MetricStoreConfig config,
      Path directory,
      InstantSource clock,
      Executor background,
      RemoteObjects remote) {
    return open(config, directory, clock, background, remote, RetentionGuard.none());
  }

  /** The same with retention that is guarded against a wrong clock and runs on a full disk. */
  public static MetricStore open(
      MetricStoreConfig config,
      Path directory,
      InstantSource clock,
      Executor background,
      RemoteObjects remote,
      RetentionGuard guard) {
    return open(config, directory, clock, background, remote, guard, null);
  }

  private static MetricStore open(
      MetricStoreConfig config,
      Path directory,
      InstantSource clock,
      Executor background,
      RemoteObjects remote,
      RetentionGuard guard,
      @Nullable ExecutorService owned) {
    BlockCatalog catalog = BlockCatalog.open(directory, remote, config.capacity());
    PointIngest ingest = new PointIngest(config, clock, background, catalog, guard);
    return new MetricStore(config, owned, catalog, ingest);
  }

  /** The log consumer for points; it is closed with the store. */
  public LogConsumer consumer() {
    return ingest;
  }

  /** The times at which points were added or removed. */
  public ChangeTracker changes() {
    return catalog.changes();
  }

  /** The sealed blocks, as an object store takes them. */
  public SealedStore sealedStore() {
    return new SealedBlocks(catalog, this::setAside);
  }

  /** The log's time at the last checkpoint, in nanoseconds since the epoch; 0 before the first. */
  public long checkpointedUnixNanos() {
    return ingest.checkpointedUnixNanos();
  }

  /** The frames of the log that the store was not given. */
  public List<LogEntry.Gap> gaps() {
    return ingest.gaps();
  }

  /**
   * Writes the heads to blocks and publishes them; returns when that is durable.
   *
   * @throws StorageUnavailableException if the disk refuses
   */
  public void checkpoint() {
    ingest.checkpoint();
  }

  private void setAside(CorruptFileException damage) {
    if (!RemoteReadException.isCauseOf(damage) && reportedDamage.add(damage.path())) {
      ingest.setAside(damage);
    }
  }

  private ReadSession session(
      String tenant, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    return ReadSession.open(
        catalog.tenant(tenant), startUnixNanos, endUnixNanos, budget, environment);
  }

  private ReadMetrics readsOf(String tenant) {
    return catalog.tenant(tenant).isEmpty()
        ? new ReadMetrics()
        : reads.computeIfAbsent(tenant, absent -> new ReadMetrics());
  }

  /**
   * Metrics whose name contains {@code contains} and that have a point in {@code [start, end)} or
   * near it: series are taken by the range of their points in a block.
   */
  public MetricList listMetrics(
      String tenant, String contains, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    Filter filter = SeriesReader.nameContains(contains);
    try (ReadSession session = session(tenant, startUnixNanos, endUnixNanos, budget)) {
      return new MetricLister(session).metrics(filter);
    }
  }

  /** The attribute keys of the series that the query selects; its limit doesn't count. */
  public AttributeKeyList attributeKeys(String tenant, SeriesQuery query, SearchBudget budget) {
    try (ReadSession session =
        session(tenant, query.startUnixNanos(), query.endUnixNanos(), budget)) {
      return new MetricLister(session).keys(query.filter());
    }
  }

  /** The values of an attribute in the series that the query selects; the limit is of values. */
  public AttributeValueList attributeValues(
      String tenant, Level level, String key, SeriesQuery query, SearchBudget budget) {
    try (ReadSession session =
        session(tenant, query.startUnixNanos(), query.endUnixNanos(), budget)) {
      return new MetricLister(session).values(level, key, query);
    }
  }

  /**
   * Reads the selected series in a fixed order: by metric, resource, scope and attributes.
   *
   * @throws IllegalArgumentException if a regular expression of the filter is wrong
   * @throws io.heliograph.storage.file.CapacityExceededException if the budget's memory is not
   *     enough
   */
  public SeriesAnswer readSeries(
      String tenant, SeriesQuery query, SearchBudget budget, SeriesVisitor visitor) {
    try (ReadSession session =
        session(tenant, query.startUnixNanos(), query.endUnixNanos(), budget)) {
      return new SeriesReader(session.noting(readsOf(tenant))).read(query, visitor);
    }
  }

  /** Begins a scan of the points in {@code [startUnixNanos, endUnixNanos)}. */
  public SeriesScan scanSeries(
      String tenant, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    return new SeriesScan(
        session(tenant, startUnixNanos, endUnixNanos, budget).noting(readsOf(tenant)));
  }

  /**
   * The same for a survey of all metrics, which does not count as reading them in {@link #usage}.
   */
  public SeriesScan surveySeries(
      String tenant, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    return new SeriesScan(session(tenant, startUnixNanos, endUnixNanos, budget));
  }

  /**
   * The storage used by a tenant's points in {@code [startUnixNanos, endUnixNanos)}. It looks at
   * indexes, and at the points in memory.
   *
   * @param serviceOfResource names the service of an OTLP Resource
   */
  public SeriesUsage usage(
      String tenant,
      long startUnixNanos,
      long endUnixNanos,
      Function<OtlpBytes, String> serviceOfResource,
      SearchBudget budget) {
    try (ReadSession session = session(tenant, startUnixNanos, endUnixNanos, budget)) {
      return new SeriesUsageReader(session, serviceOfResource, budget).read(readsOf(tenant));
    }
  }

  /** The tenants that have had points. */
  public List<String> tenants() {
    return catalog.tenants().stream().map(Tenant::name).toList();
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
        .mapToInt(generation -> generation.whileLocked(generation::seriesCount))
        .max()
        .orElse(0);
  }

  /** The series of all tenants that count towards {@link #seriesLimit}; long labels count more. */
  public long totalSeries() {
    return catalog.tenants().stream().mapToLong(SeriesShares::used).sum();
  }

  /** The server-wide series limit that applies now. */
  public int seriesLimit() {
    return ingest.seriesLimit();
  }

  /**
   * The points of a tenant that were dropped since the start, by reason: {@code series_limit},
   * {@code too_old}, {@code too_new}.
   */
  public Map<String, Long> droppedPoints(String tenant) {
    return catalog.tenant(tenant).map(known -> known.limited().dropped()).orElse(Map.of());
  }

  /** When a tenant last sent a point that was dropped at a series limit; 0 if it has not. */
  public long lastLimitDropUnixNanos(String tenant) {
    return catalog.tenant(tenant).map(known -> known.limited().lastDropUnixNanos()).orElse(0L);
  }

  /** Reads series of some resources with their exemplars, in the order of the filters. */
  public ReadStatistics readSeriesOfResources(
      String tenant,
      ResourceSeriesQuery query,
      SearchBudget budget,
      ResourceSeriesVisitor visitor) {
    try (ReadSession session =
        session(tenant, query.startUnixNanos(), query.endUnixNanos(), budget)) {
      return SeriesReader.read(session, query, visitor);
    }
  }

  /** Exemplars of a trace, or of series. */
  public ExemplarList listExemplars(String tenant, ExemplarQuery query, SearchBudget budget) {
    long pointEnd = LongMath.saturatedAdd(query.endUnixNanos(), EXEMPLAR_DELAY_NANOS);
    // A gap in the hour of later points says nothing about exemplars of the queried time.
    ReadSession.Environment ofQuery =
        new ReadSession.Environment(
            environment.cache(),
            environment.selections(),
            environment.damage(),
            (start, _) -> ingest.lacks(start, query.endUnixNanos()));
    try (ReadSession session =
        ReadSession.open(
            catalog.tenant(tenant), query.startUnixNanos(), pointEnd, budget, ofQuery)) {
      return new ExemplarReader(session.noting(readsOf(tenant)), query, budget).read();
    }
  }

  /**
   * Reports the cardinality of a tenant's series in {@code [startUnixNanos, endUnixNanos)}. It
   * reads only the indexes, of all blocks in the range.
   *
   * @param limit most entries of each list, at least 1
   */
  public CardinalityReport cardinality(
      String tenant, long startUnixNanos, long endUnixNanos, int limit, SearchBudget budget) {
    List<LimitedMetric> limited =
        catalog
            .tenant(tenant)
            .map(known -> LimitedMetric.of(known.limited().counts()))
            .orElse(List.of());
    try (ReadSession session =
        ReadSession.openWithoutPoints(
            catalog.tenant(tenant), startUnixNanos, endUnixNanos, budget, environment)) {
      return new CardinalityReader(session, budget).read(limit, limited);
    }
  }

  /**
   * Up to when a tenant's spans are in the metrics that are made of them, {@code
   * traces_spanmetrics_*}: the end of the last step of ten seconds whose series are complete, in
   * nanoseconds since the epoch; 0 if there is none.
   */
  public long spanStepsEnd(String tenant) {
    return ingest.spanStepsEnd(tenant);
  }

  /** The tenants for which {@link #spanStepsEnd} is not 0. */
  public Set<String> spanTenants() {
    return ingest.spanTenants();
  }

  /**
   * The outcomes of deletions that came as frames of the log. Once one is reported, new reads don't
   * see the points, not even after a crash; their bytes leave the disk soon after. One that meets
   * evicted blocks is reported when these could be read.
   */
  public Outcomes<DeletedSeries> deletions() {
    return ingest.deletions();
  }

  /** Of all tenants. */
  public MetricStoreStatistics statistics() {
    StatisticsCollector collector = new StatisticsCollector();
    catalog.tenants().forEach(collector::add);
    return ingest.statistics(collector);
  }

  /**
   * Blocks, sizes, times and limited metrics of one tenant; other counts since the start cover all
   * tenants.
   */
  public MetricStoreStatistics statistics(String tenant) {
    StatisticsCollector collector = new StatisticsCollector();
    catalog.tenant(tenant).ifPresent(collector::add);
    return ingest.statistics(collector);
  }

  /** Checkpoints and closes. Points that could not be written are replayed from the log. */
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
