package io.heliograph.logindex;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.store.PageStoreConsumer;
import io.heliograph.ingestlog.store.PublishedFrames;
import io.heliograph.logindex.answer.Aggregated;
import io.heliograph.logindex.answer.AnswerStatistics;
import io.heliograph.logindex.answer.KnownKeys;
import io.heliograph.logindex.answer.LogAnswer;
import io.heliograph.logindex.answer.LogContext;
import io.heliograph.logindex.answer.LogHistogram;
import io.heliograph.logindex.answer.LogKeys;
import io.heliograph.logindex.answer.LogRecordId;
import io.heliograph.logindex.answer.LogStreams;
import io.heliograph.logindex.facet.FacetCounts;
import io.heliograph.logindex.facet.LogFacets;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.PatternsRead;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.record.RecordRows;
import io.heliograph.logindex.record.RecordServices;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.logindex.search.RecordsInOrder;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.logindex.search.TimeCounts;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.engine.shard.PageStoreEnvironment;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.paging.SearchableFrames;
import io.heliograph.storage.search.PageCounts;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.storage.usage.PageUsageReader;
import io.heliograph.storage.view.Holdings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * All log records, by tenant: {@link #consumer} takes them from the ingest log, all else finds
 * them.
 *
 * <p>{@link #close} belongs to the consumer's thread. All other methods are thread-safe; a read
 * works on what was searchable when it began.
 */
public final class LogIndex implements AutoCloseable {

  private static final int BUCKETS_MAX = 1_000;
  private static final int NEIGHBOURS_MAX = 1_000;
  private static final int FACET_VALUES_MAX = 1_000;

  private final PageStoreConsumer<RecordRows> consumer;
  private final PageStore<RecordRows> store;
  private final PageStoreEnvironment environment;
  private final SeenKeys seenKeys = new SeenKeys(this);
  private final KeyCatalog keyCatalog = new KeyCatalog();
  private final PageStreams pageStreams = new PageStreams();

  private LogIndex(PageStoreConsumer<RecordRows> consumer, PageStoreEnvironment environment) {
    this.consumer = consumer;
    this.store = consumer.store();
    this.environment = environment;
  }

  /** Opens the index in {@code directory}, made if missing, rolled back to its last checkpoint. */
  public static LogIndex open(
      LogIndexConfig config, Path directory, PageStoreEnvironment environment) {
    return new LogIndex(
        PageStoreConsumer.open(
            Signal.LOGS, directory, config.pages(), environment, new RecordIntake(config)),
        environment);
  }

  /** The log consumer for records and deletions; it is closed with the index. */
  public PageStoreConsumer<RecordRows> consumer() {
    return consumer;
  }

  /** The event times at which records were added or removed. */
  public ChangeTracker changes() {
    return consumer.store().changes();
  }

  /**
   * The records that match, in order. If the budget's time or bytes run out, what was found is
   * returned and marked incomplete.
   *
   * @throws IllegalArgumentException if the cursor or a regular expression is malformed, or a field
   *     is unknown
   * @throws io.heliograph.storage.paging.StoreBehindException if the cursor is ahead of the index
   * @throws io.heliograph.storage.file.CapacityExceededException if the answer would need more
   *     memory than the budget has
   */
  public LogAnswer search(String tenant, LogSearch search, SearchBudget budget) {
    return read(tenant, budget, reads -> reads.search(tenant, search));
  }

  /**
   * Passes the records that pass a test to a visitor, in order, however many there are.
   *
   * @param scan its filter only chooses pages
   * @param test runs on several pages at once
   * @param visitor reads what it needs of a record's page while it has it
   * @throws IllegalArgumentException as {@link #search}
   */
  public AnswerStatistics scan(
      String tenant,
      LogScan scan,
      RecordPredicate test,
      SearchBudget budget,
      RecordsInOrder.Visitor visitor) {
    return read(tenant, budget, reads -> reads.scan(scan, test, visitor));
  }

  /**
   * Adds pages to accumulators, in any order and on all cores.
   *
   * @param pages only chooses pages: an accumulator gets all their visible rows in the range
   * @throws IllegalArgumentException as {@link #search}
   */
  public <A extends Accumulator<MatchedPage, A>> Aggregated<A> aggregate(
      String tenant, TimeRange range, Filter pages, SearchBudget budget, Supplier<A> accumulators) {
    RecordQuery query = RecordQuery.wholePages(pages, range, ScanOrder.OLDEST_FIRST);
    return count(
        tenant,
        budget,
        source -> new Aggregated<>(source.aggregate(query, accumulators), source.statistics()));
  }

  /**
   * How many pages a search for these records has to read, as the index says.
   *
   * @throws IllegalArgumentException as {@link #search}
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time is used up
   */
  public PageCounts countPages(String tenant, TimeRange range, Filter filter, SearchBudget budget) {
    RecordQuery query = RecordQuery.of(filter, range, ScanOrder.OLDEST_FIRST);
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      return snapshot.count(query.candidates(), range, budget);
    }
  }

  /**
   * Answers a question from a sample of the records.
   *
   * @param question reads records as often as it must: they don't change meanwhile
   */
  public <T> T sample(String tenant, SearchBudget budget, Function<LogSamples, T> question) {
    return count(tenant, budget, source -> question.apply(new LogSamples(source)));
  }

  /**
   * Matching records counted by resource.
   *
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogStreams streams(String tenant, TimeRange range, Filter filter, SearchBudget budget) {
    return streams(tenant, range, Filter.ALL, filter, budget);
  }

  /**
   * The same with a second filter, for conditions that the caller checks on the resources.
   *
   * @param pages only chooses pages; their other records are counted too
   */
  public LogStreams streams(
      String tenant, TimeRange range, Filter pages, Filter filter, SearchBudget budget) {
    RecordQuery query =
        RecordQuery.of(filter, range, ScanOrder.OLDEST_FIRST)
            .among(RecordQuery.of(pages, range, ScanOrder.OLDEST_FIRST).candidates());
    PageStreams wholePages = filter.equals(Filter.ALL) ? pageStreams : null;
    return count(
        tenant,
        budget,
        source -> {
          StreamCounts counts = source.aggregate(query, () -> new StreamCounts(wholePages, budget));
          return new LogStreams(counts.streams(), source.statistics());
        });
  }

  /**
   * The records of a trace, oldest first.
   *
   * @param traceId 16 bytes
   * @param limit records at most
   * @param cursor where an earlier answer ended; empty to begin
   */
  public LogAnswer trace(
      String tenant, Bytes traceId, int limit, String cursor, SearchBudget budget) {
    checkArgument(traceId.length() == 16, "trace id: %s bytes (expected: 16)", traceId.length());
    Filter ofTrace = Filter.equal(LogFields.TRACE_ID, Value.of(traceId));
    return search(
        tenant,
        new LogSearch(TimeRange.ALL, ofTrace, LogSearch.Order.OLDEST_FIRST, limit, cursor),
        budget);
  }

  /**
   * A record and the records of the same resource around it, in order of time; empty if there is no
   * such record.
   *
   * @param before records before it at most, 0 to 1,000
   * @param after records after it at most, 0 to 1,000
   * @throws io.heliograph.storage.file.StorageException if the record is evicted and can't be read
   */
  public Optional<LogContext> context(
      String tenant, LogRecordId id, int before, int after, SearchBudget budget) {
    checkNeighbours(before);
    checkNeighbours(after);
    return read(tenant, budget, reads -> reads.context(id, before, after));
  }

  /** The warnings about gaps of the ingest log that a read of a range carries. */
  public List<String> gapWarnings(TimeRange range) {
    return consumer.gapWarnings(range);
  }

  private static void checkNeighbours(int count) {
    checkArgument(
        count >= 0 && count <= NEIGHBOURS_MAX,
        "records around: %s (expected: 0 to %s)",
        count,
        NEIGHBOURS_MAX);
  }

  /**
   * Matching records counted by time and severity. An end of the range that is open is closed where
   * the pages that can match begin or end.
   *
   * @param buckets of time at most, 1 to 1,000
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogHistogram histogram(
      String tenant, TimeRange range, Filter filter, int buckets, SearchBudget budget) {
    checkArgument(
        buckets >= 1 && buckets <= BUCKETS_MAX,
        "buckets: %s (expected: 1 to %s)",
        buckets,
        BUCKETS_MAX);
    RecordQuery query = RecordQuery.of(filter, range, ScanOrder.OLDEST_FIRST);
    return count(tenant, budget, source -> TimeCounts.histogram(source, query, buckets));
  }

  /**
   * The most frequent values of the fields of matching records.
   *
   * @param fields to count, an attribute at each of its levels; none: every field but bodies and
   *     IDs
   * @param values of each field at most, 1 to 1,000
   * @param sampling whether and when counts may be estimates
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogFacets facets(
      String tenant,
      TimeRange range,
      Filter filter,
      List<Field> fields,
      int values,
      Sampling sampling,
      SearchBudget budget) {
    checkArgument(
        values >= 1 && values <= FACET_VALUES_MAX,
        "values of a facet: %s (expected: 1 to %s)",
        values,
        FACET_VALUES_MAX);
    fields.forEach(RecordFields::check);
    return count(
        tenant,
        budget,
        source -> FacetCounts.count(source, range, filter, fields, values, sampling));
  }

  /**
   * The kinds of messages among matching records.
   *
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogPatterns patterns(String tenant, PatternSearch search, SearchBudget budget) {
    RecordQuery query =
        RecordQuery.of(search.filter(), search.range(), ScanOrder.NEWEST_FIRST)
            .where(search.test());
    return count(
        tenant,
        budget,
        source ->
            new PatternsRead(source, query)
                .mostFrequent(search.limit(), search.buckets(), search.sampling()));
  }

  /**
   * The kinds of messages in one range beside those in another one, by the first lines of their
   * texts. Of more than some hundred thousand records less severe than a warning a part is looked
   * at, from which their counts are estimated, and the answer says so.
   *
   * @throws IllegalArgumentException as {@link #search}
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if time or bytes run out
   *     before anything was found
   */
  public LogPatterns patterns(String tenant, PatternComparison comparison, SearchBudget budget) {
    RecordQuery query =
        RecordQuery.of(comparison.filter(), comparison.range(), ScanOrder.NEWEST_FIRST);
    return count(
        tenant,
        budget,
        source ->
            new PatternsRead(source, query).compared(comparison.baseline(), comparison.choice()));
  }

  /** The attribute keys of the pages that have a record in the range. */
  public LogKeys keys(String tenant, TimeRange range, SearchBudget budget) {
    return read(tenant, budget, reads -> reads.keys(range));
  }

  /**
   * A superset of {@link #keys}, mostly from a cache. Empty if a page could not be read or the
   * budget ran out.
   */
  public Optional<KnownKeys> knownKeys(String tenant, TimeRange range, SearchBudget budget) {
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      return keyCatalog.keys(snapshot, range, budget);
    }
  }

  /**
   * Whether some record has an attribute of a key, inside a map, too, that is no map. The answer is
   * the same whatever range is asked about, and stays the same once it is true.
   */
  public Predicate<String> seenKeys(String tenant) {
    return key -> seenKeys.has(tenant, key);
  }

  /** Whether some record matches; empty if none was found, and an object could not be read. */
  Optional<Boolean> hasRecord(String tenant, Filter filter) {
    try (SearchSnapshot snapshot = store.snapshot(tenant);
        SearchBudget budget = unlimitedBudget()) {
      LogSearch first = LogSearch.newest(TimeRange.ALL, filter, 1);
      boolean isFound =
          !new LogReads(snapshot, budget).search(tenant, first).batch().entries().isEmpty();
      return isFound || snapshot.unread().isEmpty() ? Optional.of(isFound) : Optional.empty();
    }
  }

  SearchBudget unlimitedBudget() {
    return SearchBudget.unlimited(environment.memory(), environment.nanoTime());
  }

  private <T> T read(String tenant, SearchBudget budget, Function<LogReads, T> question) {
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      return question.apply(new LogReads(snapshot, budget));
    }
  }

  private <T> T count(String tenant, SearchBudget budget, Function<RecordSource, T> question) {
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      return question.apply(new RecordSource(snapshot, budget));
    }
  }

  /**
   * Matching records as they arrive from now on.
   *
   * @param capacity records that one call of {@link LogTail#next} returns at most
   * @throws IllegalArgumentException as {@link #search}
   */
  public LogTail tail(String tenant, Filter filter, int capacity) {
    RecordQuery query = RecordQuery.of(filter, TimeRange.ALL, ScanOrder.NEWEST_FIRST);
    return new LogTail(store, consumer.visibleFrames(), tenant, query, capacity);
  }

  /** How far searches see; a search with a cursor waits for it. */
  public SearchableFrames searchable() {
    return new PublishedFrames(consumer);
  }

  /** The tenants that have records. */
  public List<String> tenants() {
    return store.tenants();
  }

  /** The storage used by the tenant's records in {@code range}, by service and by attribute. */
  public PageUsage usage(String tenant, TimeRange range, SearchBudget budget) {
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      return PageUsageReader.read(
          snapshot, range, new RecordServices(), PageUsageReader.SAMPLED_PAGES, budget);
    }
  }

  /** How much there is of the tenant; rows are records. */
  public Holdings holdings(String tenant) {
    return store.holdings(tenant);
  }

  /** Makes everything applied durable and closes. Idempotent. */
  @Override
  public void close() {
    consumer.close();
  }
}
