package io.heliograph.metricstore;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.head.Omissions;
import io.heliograph.metricstore.read.IndexScans;
import io.heliograph.metricstore.read.ReadMetricNames;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadStatistics;
import io.heliograph.metricstore.read.SeriesOwnership;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The reads of a {@link MetricStore}: of all its series, or, on a shard, of the series that it is
 * responsible for in one query.
 *
 * <p>Reads see each frame atomically, as soon as it is applied. They run concurrently, on the
 * calling thread. Each read takes a budget: at its time or byte limit the result is partial and
 * flagged, and at its memory limit the read fails. An unknown tenant has no metrics. Thread-safe.
 */
public sealed class StoredMetrics permits MetricStore {

  private final Function<String, Optional<Tenant>> tenants;
  private final Supplier<Omissions> omissions;
  private final ReadSession.Environment environment;

  /** Only tenants with points have an entry, which bounds the size. */
  private final Map<String, ReadMetricNames> reads;

  StoredMetrics(
      Function<String, Optional<Tenant>> tenants,
      Supplier<Omissions> omissions,
      ReadSession.Environment environment,
      Map<String, ReadMetricNames> reads) {
    this.tenants = tenants;
    this.omissions = omissions;
    this.environment = environment;
    this.reads = reads;
  }

  /**
   * Returns a reader of some of the store's series and of copies from other shards. A series that
   * is in both is read as one, and the shares of span metrics are added.
   */
  public StoredMetrics with(SeriesOwnership own, Optional<SeriesCopies> copies) {
    return new StoredMetrics(tenants, omissions, environment.with(own, copies), reads);
  }

  /**
   * Returns a reader of the series that satisfy a condition. It is as thread-safe as the condition.
   */
  public StoredMetrics matching(Predicate<SeriesParts> condition) {
    return new StoredMetrics(tenants, omissions, environment.matching(condition), reads);
  }

  /** Returns a reader of copies alone. */
  public StoredMetrics only(SeriesCopies copies) {
    return new StoredMetrics(
        _ -> Optional.empty(),
        Omissions::new,
        environment.with(SeriesOwnership.ALL, Optional.of(copies)).with((_, _) -> List.of()),
        reads);
  }

  private ReadSession session(
      TenantScope scope, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    return ReadSession.open(
        tenants.apply(scope.tenant()),
        scope.services(),
        startUnixNanos,
        endUnixNanos,
        budget,
        environment);
  }

  private SeriesScan scan(TenantScope scope, ReadSession session) {
    long start = session.startUnixNanos();
    long end = session.endUnixNanos();
    return new SeriesScan(
        session,
        omissions.get().limitsIn(scope.tenant(), start, end),
        omissions.get().lacksHeldSamples(scope.tenant(), start, end));
  }

  /**
   * Whether a cardinality limit or a deletion may have hidden a series that exists after a range.
   */
  public boolean mayLackSeries(String tenant, String metric, TimeRange range) {
    return omissions.get().mayLackSeries(tenant, metric, range);
  }

  /** The metrics among {@code names} that may have been read since startup. */
  public Set<String> readAmong(String tenant, Set<String> names) {
    return Set.copyOf(names.stream().filter(readsOf(tenant)::contains).toList());
  }

  private ReadMetricNames readsOf(String tenant) {
    return tenants.apply(tenant).isEmpty()
        ? new ReadMetricNames()
        : reads.computeIfAbsent(tenant, absent -> new ReadMetricNames());
  }

  /**
   * Lists the metrics whose name contains {@code contains} and that have a point in or near {@code
   * [start, end)}. A series matches if the time range of its points in a block overlaps.
   */
  public MetricList listMetrics(
      TenantScope scope,
      String contains,
      long startUnixNanos,
      long endUnixNanos,
      SearchBudget budget) {
    Filter filter = MetricList.nameContains(contains);
    try (ReadSession session = session(scope, startUnixNanos, endUnixNanos, budget)) {
      scan(scope, session).warnOfLimits(filter);
      return new MetricLister(session).metrics(filter, budget);
    }
  }

  /** Lists the attribute keys of the selected series. The query's limit is ignored. */
  public AttributeKeyList attributeKeys(TenantScope scope, SeriesQuery query, SearchBudget budget) {
    try (ReadSession session =
        session(scope, query.startUnixNanos(), query.endUnixNanos(), budget)) {
      scan(scope, session).warnOfLimits(query.filter());
      return new MetricLister(session).keys(query.filter());
    }
  }

  /**
   * Reads the selected series, sorted by metric, resource, scope and attributes.
   *
   * @throws IllegalArgumentException if the filter has an invalid regular expression
   * @throws io.heliograph.base.file.CapacityExceededException if the budget's memory limit is
   *     exceeded
   */
  public SeriesReadResult readSeries(
      TenantScope scope, SeriesQuery query, SearchBudget budget, SeriesVisitor visitor) {
    try (ReadSession session =
        session(scope, query.startUnixNanos(), query.endUnixNanos(), budget)) {
      scan(scope, session).warnOfLimits(query.filter());
      return new SeriesReader(session.recordingReads(readsOf(scope.tenant()))).read(query, visitor);
    }
  }

  /** Begins a scan of the points in {@code [startUnixNanos, endUnixNanos)}. */
  public SeriesScan scanSeries(
      TenantScope scope, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    return scan(
        scope,
        session(scope, startUnixNanos, endUnixNanos, budget)
            .recordingReads(readsOf(scope.tenant())));
  }

  /** Begins a scan that {@link #usage} does not count as a read, for surveys of all metrics. */
  public SeriesScan surveySeries(
      TenantScope scope, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    return scan(scope, session(scope, startUnixNanos, endUnixNanos, budget));
  }

  /**
   * Counts the matching series that may have points in {@code [startUnixNanos, endUnixNanos)}, by
   * the name of their metric. Reads only indexes, and skips corrupt ones.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
   */
  public Map<String, Long> countSeriesByMetric(
      TenantScope scope,
      Filter filter,
      long startUnixNanos,
      long endUnixNanos,
      SearchBudget budget) {
    try (ReadSession session =
        ReadSession.openWithoutPoints(
            tenants.apply(scope.tenant()),
            scope.services(),
            startUnixNanos,
            endUnixNanos,
            budget,
            environment)) {
      return IndexScans.countByMetric(session, filter);
    }
  }

  /**
   * The storage used by a tenant's points in {@code [startUnixNanos, endUnixNanos)}, computed from
   * the indexes and the points in memory.
   *
   * @param serviceOfResource returns the service name of an OTLP Resource
   */
  public SeriesUsage usage(
      TenantScope scope,
      long startUnixNanos,
      long endUnixNanos,
      Function<OtlpBytes, String> serviceOfResource,
      SearchBudget budget) {
    return usage(scope, Filter.ALL, startUnixNanos, endUnixNanos, serviceOfResource, budget);
  }

  /** The storage used by the points of the series that match a filter. */
  public SeriesUsage usage(
      TenantScope scope,
      Filter filter,
      long startUnixNanos,
      long endUnixNanos,
      Function<OtlpBytes, String> serviceOfResource,
      SearchBudget budget) {
    try (ReadSession session = session(scope, startUnixNanos, endUnixNanos, budget)) {
      return new SeriesUsageReader(session, filter, serviceOfResource, budget)
          .read(readsOf(scope.tenant()));
    }
  }

  /** The total points and bytes of {@link #usage}, at a cost per block instead of per series. */
  public SeriesVolume volume(
      TenantScope scope, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    try (ReadSession session = session(scope, startUnixNanos, endUnixNanos, budget)) {
      return new SeriesVolumeReader(session).read();
    }
  }

  /** Reads the series of some resources, without exemplars, in the order of the filters. */
  public ReadStatistics readSeriesOfResources(
      TenantScope scope,
      ResourceSeriesQuery query,
      SearchBudget budget,
      ResourceSeriesVisitor visitor) {
    try (ReadSession session =
        session(scope, query.startUnixNanos(), query.endUnixNanos(), budget)) {
      return SeriesReader.read(session, query, visitor);
    }
  }

  /** Lists the exemplars of a trace or of the matching series. */
  public ExemplarList listExemplars(TenantScope scope, ExemplarQuery query, SearchBudget budget) {
    // A gap in the extra hour of points must not flag the queried range as incomplete.
    ReadSession.Environment ofQuery =
        environment.with((start, _) -> environment.gapWarnings().in(start, query.endUnixNanos()));
    try (ReadSession session =
        ReadSession.open(
            tenants.apply(scope.tenant()),
            scope.services(),
            query.startUnixNanos(),
            query.pointEndUnixNanos(),
            budget,
            ofQuery)) {
      return new ExemplarReader(session.recordingReads(readsOf(scope.tenant())), query, budget)
          .read();
    }
  }

  /**
   * Reports the cardinality of a tenant's series in {@code [startUnixNanos, endUnixNanos)}. Reads
   * only the indexes of the blocks in the range.
   *
   * @param limit maximum number of entries per list, at least 1
   */
  public CardinalityReport cardinality(
      TenantScope scope, long startUnixNanos, long endUnixNanos, int limit, SearchBudget budget) {
    return cardinalityCounts(scope, startUnixNanos, endUnixNanos, budget).report(limit);
  }

  /** The counts from which {@link #cardinality} is reported. */
  public CardinalityCounts cardinalityCounts(
      TenantScope scope, long startUnixNanos, long endUnixNanos, SearchBudget budget) {
    Optional<Tenant> tenant = tenants.apply(scope.tenant());
    List<LimitedMetric> limited =
        scope.isAll() && tenant.isPresent()
            ? LimitedMetric.of(tenant.get().limited().counts())
            : List.of();
    try (ReadSession session =
        ReadSession.openWithoutPoints(
            tenant, scope.services(), startUnixNanos, endUnixNanos, budget, environment)) {
      return new CardinalityReader(session, budget).read(limited);
    }
  }
}
