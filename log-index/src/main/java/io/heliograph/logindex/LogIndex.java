package io.heliograph.logindex;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.consumer.PageStoreConsumer;
import io.heliograph.consumer.PagedSignalStore;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.facet.FacetCounts;
import io.heliograph.logindex.facet.PartialFacets;
import io.heliograph.logindex.pattern.PartialPatterns;
import io.heliograph.logindex.pattern.PatternReadScan;
import io.heliograph.logindex.pattern.PatternRows;
import io.heliograph.logindex.record.OpenPages;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.record.RecordSampler;
import io.heliograph.logindex.result.Aggregated;
import io.heliograph.logindex.result.KnownLogKeys;
import io.heliograph.logindex.result.LogContext;
import io.heliograph.logindex.result.LogExtent;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.LogKeys;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.logindex.result.LogStreams;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.FoundRecords;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.Neighbourhood;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.logindex.search.RecordThinning;
import io.heliograph.logindex.search.RecordsInOrder;
import io.heliograph.logindex.search.SampledReads;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.TimeBuckets;
import io.heliograph.logindex.search.TimeCounts;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.count.KeyTypes;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.engine.deletion.DeletionScan;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.engine.thinning.Thinnings;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.rollup.FrozenRollups;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.rollup.Rollups;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.sample.StoredSamples;
import io.heliograph.storage.search.PageCounts;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.storage.usage.PageUsageReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Stores the log records of all tenants. {@link #consumer} ingests them from the ingest log; the
 * other methods query them.
 *
 * <p>{@link #close} is confined to the consumer's thread. All other methods are thread-safe. A read
 * sees the data that was searchable when it began.
 */
public final class LogIndex extends PagedSignalStore<OpenPages> {

  private final PageStore<OpenPages> store;
  private final LogIndexConfig config;
  private final PageStoreEnvironment environment;

  private final StoredSamples storedSamples;
  private final KeyCatalog keyCatalog = new KeyCatalog();
  private final PageStreams pageStreams = new PageStreams();

  private LogIndex(
      PageStoreConsumer<OpenPages> consumer,
      LogIndexConfig config,
      Rollups rollups,
      StoredSamples storedSamples,
      PageStoreEnvironment environment) {
    super(consumer, rollups);
    this.store = consumer.store();
    this.config = config;
    this.environment = environment;
    this.storedSamples = storedSamples;
  }

  /** Opens the index at its last checkpoint, creating {@code directory} if it is missing. */
  public static LogIndex open(
      LogIndexConfig config, Path directory, PageStoreEnvironment environment) {
    PageStoreConsumer<OpenPages> consumer =
        PageStoreConsumer.open(
            Signal.LOGS,
            directory,
            config.pages(),
            environment,
            new RecordIntake(config, environment.clock()));
    StoredSamples samples =
        new StoredSamples(
            directory,
            config.pages().sampleRows(),
            new RecordSampler(config.pageRows(), config.pages().liveBytes()),
            environment.clock());
    Rollups rollups =
        new Rollups(
            consumer.store(),
            directory,
            page -> new RecordPage(page).orderTimes(),
            environment.clock(),
            new FrozenRollups(directory),
            List.of(samples));
    return new LogIndex(consumer, config, rollups, samples, environment);
  }

  /** The kind of summary that {@link #knownKeys} reads. */
  public static RollupKind<?> keyRollup() {
    return KeyRollup.INSTANCE;
  }

  /**
   * Rewrites the next partition that a thinning decision applies to. The owner must call it
   * repeatedly, on a background thread.
   *
   * @param kinds the rollups that survive
   * @param compiler compiles the filters of decisions, with the same result on every replica
   * @return false if no partition is waiting
   */
  public boolean thin(
      List<RollupKind<?>> kinds,
      Function<Filter, RecordQuery> compiler,
      BooleanSupplier isCancelled) {
    long pageBytes = config.pages().liveBytes();
    return store.thin(
        new Thinnings.Worker(
            decision -> RecordThinning.of(decision, compiler, config.pageRows(), pageBytes),
            rollups().freezer(kinds),
            isCancelled));
  }

  /**
   * Returns the matching records in order. If the time or byte limit is exceeded, returns a partial
   * result that is flagged as incomplete.
   *
   * @throws IllegalArgumentException if the cursor or a regular expression is malformed, or a field
   *     is unknown
   * @throws io.heliograph.storage.paging.StoreBehindException if the cursor is ahead of the index
   * @throws io.heliograph.base.file.CapacityExceededException if the result exceeds the budget's
   *     memory limit
   */
  public LogSearchResult search(TenantScope scope, LogSearch search, SearchBudget budget) {
    return read(scope, budget, reads -> reads.search(scope, search));
  }

  /**
   * Streams any number of records that pass a test to a visitor, in order.
   *
   * @param scan the scan; its filter only selects pages
   * @param test called concurrently for several pages
   * @param visitor may read a record's page only during the call
   * @throws IllegalArgumentException as {@link #search}
   */
  public ResultStatistics scan(
      TenantScope scope,
      LogScan scan,
      RecordPredicate test,
      SearchBudget budget,
      RecordsInOrder.Visitor visitor) {
    return read(scope, budget, reads -> reads.scan(scan, test, visitor));
  }

  /**
   * Adds pages to accumulators, on all cores and roughly newest first.
   *
   * @param pages a filter that only selects pages: an accumulator gets all their visible rows in
   *     the range
   * @throws IllegalArgumentException as {@link #search}
   */
  public <A extends Accumulator<MatchedPage, A>> Aggregated<A> aggregate(
      TenantScope scope,
      TimeRange range,
      Filter pages,
      SearchBudget budget,
      Supplier<A> accumulators) {
    return aggregate(scope, range, pages, ScanOrder.NEWEST_FIRST, budget, accumulators);
  }

  /**
   * The same in a given order. An export needs the oldest pages first, to divide them into slices.
   */
  public <A extends Accumulator<MatchedPage, A>> Aggregated<A> aggregate(
      TenantScope scope,
      TimeRange range,
      Filter pages,
      ScanOrder order,
      SearchBudget budget,
      Supplier<A> accumulators) {
    RecordQuery query = RecordQuery.wholePages(pages, range, order);
    return count(scope, budget, source -> source.aggregateCovered(query, accumulators));
  }

  /** As {@link #aggregate}, for a sample of at most about this many rows. Pages have weights. */
  public <A extends Accumulator<MatchedPage, A>> Aggregated<A> aggregateSample(
      TenantScope scope,
      TimeRange range,
      Filter pages,
      long rows,
      SearchBudget budget,
      Supplier<A> accumulators) {
    RecordQuery query = RecordQuery.wholePages(pages, range, ScanOrder.NEWEST_FIRST);
    return sampled(scope, budget, reads -> reads.sample(query, rows, accumulators));
  }

  /**
   * Counts the pages that a search must read according to the index.
   *
   * @throws IllegalArgumentException as {@link #search}
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time limit is
   *     exceeded
   */
  public PageCounts countPages(
      TenantScope scope, TimeRange range, Filter filter, SearchBudget budget) {
    RecordQuery query = RecordQuery.of(filter, range, ScanOrder.OLDEST_FIRST);
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      return snapshot.count(query.candidates(), range, budget);
    }
  }

  /** Opens a snapshot to sample from. The caller must close it. */
  public LogSamples samples(TenantScope scope, SearchBudget budget) {
    return new LogSamples(store.snapshot(scope), Optional.empty(), budget);
  }

  /** The same for a stored sample; see {@link StoredSamples#open}. */
  public LogSamples samples(TenantScope scope, TimeRange range, long rows, SearchBudget budget) {
    SearchSnapshot all = store.snapshot(scope);
    try {
      Sample sample =
          storedSamples.open(scope.tenant(), all, range, rows, Sample.Unit.ROWS, budget);
      return new LogSamples(all, Optional.of(sample), budget);
    } catch (RuntimeException e) {
      all.close();
      throw e;
    }
  }

  /**
   * Counts matching records per resource, with a second filter for conditions that the caller
   * checks on the resources.
   *
   * @param pages a filter that only selects pages; their records are counted even if they fail it
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogStreams streams(
      TenantScope scope,
      TimeRange range,
      Filter pages,
      Filter filter,
      Sampling sampling,
      SearchBudget budget) {
    RecordQuery query =
        RecordQuery.of(filter, range, ScanOrder.NEWEST_FIRST)
            .among(RecordQuery.of(pages, range, ScanOrder.OLDEST_FIRST).candidates());
    PageStreams wholePages = filter.equals(Filter.ALL) ? pageStreams : null;
    SearchBudget own = budget.branch();
    Aggregated<StreamCounts> counts =
        sampled(
            scope,
            own,
            reads -> reads.aggregate(query, sampling, () -> new StreamCounts(wholePages, own)));
    return new LogStreams(counts.merged().streams(), counts.statistics());
  }

  /**
   * Returns a record and the surrounding records of the same resource, in time order; empty if the
   * record does not exist.
   *
   * @param before maximum number of earlier records, 0 to 1,000
   * @param after maximum number of later records, 0 to 1,000
   * @throws io.heliograph.base.file.StorageException if the record is evicted and can't be read
   */
  public Optional<LogContext> context(
      TenantScope scope, LogRecordId id, int before, int after, SearchBudget budget) {

    return read(scope, budget, reads -> reads.context(id, before, after));
  }

  /** Visits the records that a deletion would remove; see {@link DeletionScan#run}. */
  public List<Warning> scanDeletion(
      String tenant,
      Supplier<PageEdit> deletion,
      SearchBudget budget,
      BiConsumer<PageReader, RowSet> visitor) {
    try (SearchSnapshot snapshot = store.snapshot(TenantScope.all(tenant))) {
      return DeletionScan.run(snapshot, deletion, budget, visitor);
    }
  }

  /**
   * Returns the records of a neighbourhood, in time order.
   *
   * @param subject the time range for which gaps in the ingest log are reported
   */
  public FoundRecords neighbours(
      TenantScope scope, Neighbourhood around, TimeRange subject, SearchBudget budget) {
    return read(scope, budget, reads -> reads.neighbours(around, subject));
  }

  /**
   * Looks up records by key, and returns those that exist in any order.
   *
   * @param range contains the times of all keys
   */
  public FoundRecords records(
      TenantScope scope, Set<RecordKey> keys, TimeRange range, SearchBudget budget) {
    return read(scope, budget, reads -> reads.records(keys, range));
  }

  /** As {@link #records} for the examples of estimated patterns. Evicted ones may be omitted. */
  public FoundRecords examples(
      TenantScope scope, Set<RecordKey> keys, TimeRange range, SearchBudget budget) {
    return sampled(scope, budget.branch(), reads -> reads.examples(keys, range));
  }

  /**
   * Finds a time range that covers all matches. Reads records only if the scope hides some.
   *
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogExtent extent(TenantScope scope, TimeRange range, Filter filter, SearchBudget budget) {
    RecordQuery query = RecordQuery.of(filter, range, ScanOrder.OLDEST_FIRST);
    return count(scope, budget, source -> new LogExtent(source.extent(query), source.statistics()));
  }

  /**
   * Counts matching records by time and severity.
   *
   * @param sampleRows the size of the sample to read; 0 for exact counts
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogHistogram histogram(
      TenantScope scope, TimeBuckets buckets, Filter filter, long sampleRows, SearchBudget budget) {
    RecordQuery query = RecordQuery.of(filter, buckets.range(), ScanOrder.NEWEST_FIRST);
    Supplier<TimeCounts> counts = () -> new TimeCounts(buckets);
    return TimeCounts.histogram(
        sampleRows == 0
            ? count(scope, budget, source -> source.aggregateCovered(query, counts))
            : sampled(scope, budget, reads -> reads.sample(query, sampleRows, counts)));
  }

  /**
   * Counts the values of the fields of matching records.
   *
   * @param fields the fields to count, or empty for all except bodies and IDs. An attribute is
   *     counted at each of its levels
   * @param sampling whether and when counts may be estimates
   * @throws IllegalArgumentException as {@link #search}
   */
  public PartialFacets facets(
      TenantScope scope,
      TimeRange range,
      Filter filter,
      List<Field> fields,
      Sampling sampling,
      SearchBudget budget) {
    fields.forEach(RecordFields::check);
    return sampled(
        scope, budget.branch(), reads -> FacetCounts.count(reads, range, filter, fields, sampling));
  }

  /**
   * Counts matching records by the template of their message.
   *
   * @param test a further test of the records that match the filter
   * @param sampling whether and when counts may be estimates
   * @throws IllegalArgumentException as {@link #search}
   */
  public PartialPatterns patterns(
      TenantScope scope,
      TimeBuckets buckets,
      Filter filter,
      RecordPredicate test,
      Sampling sampling,
      SearchBudget budget) {
    return patterns(scope, buckets, filter, sampling, budget.branch(), scan -> scan.count(test));
  }

  /**
   * Counts matching records in two time ranges by the template of their message's first line.
   *
   * @param sampling whether and when counts may be estimates
   * @throws IllegalArgumentException as {@link #search}
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time or byte limit is
   *     exceeded before anything was found
   */
  public PartialPatterns comparePatterns(
      TenantScope scope,
      TimeBuckets buckets,
      TimeRange baseline,
      Filter filter,
      Sampling sampling,
      SearchBudget budget) {
    return patterns(
        scope, buckets, filter, sampling, budget.branch(), scan -> scan.compare(baseline));
  }

  private PartialPatterns patterns(
      TenantScope scope,
      TimeBuckets buckets,
      Filter filter,
      Sampling sampling,
      SearchBudget budget,
      Function<PatternReadScan, PartialPatterns> action) {
    try (RollupReader reader = rollups().reader(scope, budget)) {
      SampledReads reads =
          new SampledReads(storedSamples, scope.tenant(), reader.snapshot(), budget);
      return action.apply(new PatternReadScan(reader, reads, filter, buckets, sampling, budget));
    }
  }

  /** The attribute keys of the pages that have a record in the range. */
  public LogKeys keys(TenantScope scope, TimeRange range, Sampling sampling, SearchBudget budget) {
    RecordQuery query = RecordQuery.of(Filter.ALL, range, ScanOrder.NEWEST_FIRST);
    PageKeys found = new PageKeys(new KeyTypes(budget), scope.isAll());
    ResultStatistics statistics =
        sampled(scope, budget.branch(), reads -> reads.aggregate(query, sampling, () -> found))
            .statistics();
    return new LogKeys(found.keys().keys(), statistics);
  }

  /**
   * A superset of {@link #keys}, mostly from {@link #keyRollup}. Empty if a page could not be read
   * or the budget ran out. It has the keys of hidden services too, so a scoped call may only plan a
   * query with it.
   */
  public Optional<KnownLogKeys> knownKeys(TenantScope scope, TimeRange range, SearchBudget budget) {
    try (RollupReader reader = rollups().reader(scope, budget)) {
      return keyCatalog.keys(reader, range, budget);
    }
  }

  /**
   * Whether any record, at any time, has a string, number or boolean under an attribute key,
   * including keys nested in maps. Empty if none was found but an archived object was unreadable.
   */
  public Optional<Boolean> hasKey(TenantScope scope, String key) {
    Field field = Field.anyAttribute(key);
    Filter hasValue =
        Filter.or(
            Filter.compare(field, Filter.Comparison.GREATER_OR_EQUAL, Value.of("")),
            Filter.compare(field, Filter.Comparison.NOT_EQUAL, Value.of(Double.NaN)),
            new Filter.In(field, List.of(Value.of(true), Value.of(false))));
    try (SearchSnapshot snapshot = store.snapshot(scope);
        SearchBudget budget =
            SearchBudget.unlimited(environment.memory(), environment.nanoTime())) {
      LogSearch first = LogSearch.newest(TimeRange.ALL, hasValue, 1);
      boolean isFound =
          !new LogReads(snapshot, budget).search(scope, first).batch().entries().isEmpty();
      return isFound || snapshot.unread().isEmpty() ? Optional.of(isFound) : Optional.empty();
    }
  }

  private <T> T read(TenantScope scope, SearchBudget budget, Function<LogReads, T> action) {
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      return action.apply(new LogReads(snapshot, budget));
    }
  }

  private <T> T count(TenantScope scope, SearchBudget budget, Function<RecordSource, T> action) {
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      return action.apply(new RecordSource(snapshot, budget));
    }
  }

  private <T> T sampled(TenantScope scope, SearchBudget budget, Function<SampledReads, T> action) {
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      return action.apply(new SampledReads(storedSamples, scope.tenant(), snapshot, budget));
    }
  }

  /**
   * Opens a live tail of the matching records that arrive from now on.
   *
   * @param capacity maximum number of records per call of {@link LogTail#next}
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogTail tail(TenantScope scope, Filter filter, int capacity) {
    RecordQuery query = RecordQuery.of(filter, TimeRange.ALL, ScanOrder.NEWEST_FIRST);
    return new LogTail(store, consumer().visibleFrames(), scope, query, capacity);
  }

  /** The storage used by the tenant's records in a range; see {@link PageUsageReader#read}. */
  public PageUsage usage(TenantScope scope, TimeRange range, int samples, SearchBudget budget) {
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      snapshot.ignoreThinning();
      return PageUsageReader.read(snapshot, range, new PatternRows(), samples, budget);
    }
  }
}
