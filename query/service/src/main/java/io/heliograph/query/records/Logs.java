package io.heliograph.query.records;

import com.google.common.collect.Iterables;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.LogSearch;
import io.heliograph.logindex.facet.LogFacets;
import io.heliograph.logindex.pattern.LogPatterns;
import io.heliograph.logindex.pattern.MessagePattern;
import io.heliograph.logindex.result.LogContext;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.LogKeys;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.logindex.result.LogStreams;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.Precondition;
import io.heliograph.query.call.StoreWaits;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.query.records.line.LineFilters;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.PageCounts;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.StorageTotals;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The log records of all shards, with the results that one index with all of them would give.
 *
 * <p>A missing shard is recorded in the {@link Call}, not in a result's statistics. Methods that
 * take a filter throw {@link IllegalArgumentException} if it has an unknown field or a malformed
 * regular expression. Thread-safe.
 */
public final class Logs {

  private final Shards shards;
  private final LogCatalogue catalogue;
  private final RecordCounts counts;
  private final SeenKeys seenKeys = new SeenKeys();

  public Logs(Shards shards) {
    this.shards = shards;
    this.catalogue = new LogCatalogue(shards);
    this.counts = new RecordCounts(shards, catalogue);
  }

  /**
   * The parts that run on shards.
   *
   * @param budgets for the polls of tails
   */
  public static Iterable<ShardMethod> shardMethods(Budgets budgets) {
    return Iterables.concat(
        RecordSearches.SHARD_METHODS,
        RecordContexts.SHARD_METHODS,
        RecordCounts.SHARD_METHODS,
        LogCatalogue.SHARD_METHODS,
        SeenKeys.SHARD_METHODS,
        ShardLines.SHARD_METHODS,
        RecordTail.shardMethods(budgets));
  }

  /**
   * Returns a page of the matching records, in order. A shard that was missing for the first page
   * is excluded from later pages.
   *
   * @throws IllegalArgumentException if the cursor is not from this search
   */
  public LogSearchResult search(Call call, LogSearch search) {
    return new RecordSearches(shards, catalogue).search(call, search);
  }

  /** Whether a record matches. If unread data could have one, the call gets a warning. */
  public boolean hasRecords(Call call, TimeRange range, Filter filter) {
    LogSearchResult found = search(call, LogSearch.newest(range, filter, 1));
    if (found.batch().entries().isEmpty()) {
      found.statistics().warnings().forEach(call.shards()::warn);
      return false;
    }
    return true;
  }

  /** Waits until this server's shard has reached the cursor of a search. */
  public Precondition awaitSearch(String cursor) {
    return waits().ofCursor(cursor);
  }

  /** Waits until this server's shard has reached the cursor of a tail. */
  public Precondition awaitTail(String cursor) {
    return waits()
        .ofCursor(cursor, text -> TailCursor.parse(text).framesOf(shards.local().number()));
  }

  /** Waits until a record of this server's shard is searchable or is known not to exist. */
  public Precondition awaitRecord(LogRecordId id) {
    return id.partition() == shards.local().number()
        ? waits().ofFrame(new LogPosition(0, id.offset()))
        : Precondition.NONE;
  }

  private StoreWaits waits() {
    return new StoreWaits(shards.local().logs().searchable());
  }

  /**
   * Returns a record and the surrounding records of the same resource, in time order; empty if the
   * record does not exist or its shard is missing.
   *
   * @param before maximum number of earlier records, 0 to 1,000
   * @param after maximum number of later records, 0 to 1,000
   */
  public Optional<LogContext> context(Call call, LogRecordId id, int before, int after) {
    return new RecordContexts(shards).context(call, id, before, after);
  }

  /**
   * Counts matching records by time and severity. An open-ended range is clamped to the times of
   * the candidate pages.
   *
   * @param buckets maximum number of time buckets, at least 1
   */
  public LogHistogram histogram(Call call, TimeRange range, Filter filter, int buckets) {
    return counts.histogram(call, range, filter, buckets, 0);
  }

  /** As {@link #histogram}, from a sample of at most about this many rows in each shard. */
  public LogHistogram sampledHistogram(
      Call call, TimeRange range, Filter filter, int buckets, long rows) {
    return counts.histogram(call, range, filter, buckets, rows);
  }

  /**
   * The most frequent values of the fields of matching records.
   *
   * @param fields the fields to count, or empty for all except bodies and IDs
   * @param values maximum number of values per field
   * @param sampling whether and when a shard's counts may be estimates
   */
  public LogFacets facets(
      Call call,
      TimeRange range,
      Filter filter,
      List<Field> fields,
      int values,
      Sampling sampling) {
    return counts
        .facets(call, new RecordCounts.Facets(range, filter, fields, sampling))
        .top(values);
  }

  /** The most frequent message patterns among matching records. */
  public LogPatterns patterns(Call call, PatternSearch search) {
    return counts.patterns(call, search);
  }

  /** The patterns of all records in a range, without examples. They may be incomplete. */
  public List<MessagePattern> allPatterns(Call call, TimeRange range) {
    return counts.allPatterns(call, range);
  }

  /**
   * Compares the message patterns of two time ranges, using the first line of each message. The
   * result reports whether counts are estimates.
   */
  public LogPatterns patterns(Call call, PatternComparison comparison) {
    return counts.patterns(call, comparison);
  }

  /** The attribute keys of the pages that have a record in the range. */
  public LogKeys keys(Call call, TimeRange range) {
    return catalogue.keys(call, range);
  }

  /** As {@link #keys}, but from a sample if the range has many records. */
  public LogKeys sampledKeys(Call call, TimeRange range) {
    return catalogue.sampledKeys(call, range);
  }

  /** As {@link #keys}, with the string attributes of labels that only thinned records had. */
  public LogKeys keysWithThinned(Call call, TimeRange range) {
    LogKeys stored = keys(call, range);
    if (!call.scope().isAll()) {
      return stored;
    }
    Set<String> labels =
        stored.keys().stream()
            .map(key -> AttributeNaming.label(key.key()))
            .collect(Collectors.toSet());
    Stream<AttributeKey> thinned =
        catalogue.knownKeys(call, range).stream()
            .flatMap(known -> known.keys().stream())
            .filter(key ->
                key.types().stream().allMatch(type -> type == ValueType.STRING)
                    && !labels.contains(AttributeNaming.label(key.key())));
    return new LogKeys(
        Stream.concat(stored.keys().stream(), thinned).toList(), stored.statistics());
  }

  /** Returns the translation of LogQL to filters that are valid on every shard. */
  public LineFilters lineFilters(Call call, TimeRange range) {
    return new LineFilters(() -> catalogue.knownKeys(call, range));
  }

  /**
   * Returns a test of whether any shard has a record with an attribute key, which decides the
   * meaning of {@code order:17}. Confined to the thread of the call.
   */
  public Predicate<String> seenKeys(Call call) {
    return seenKeys.of(shards, call);
  }

  /**
   * Counts matching records per resource.
   *
   * @param pages a filter that only selects pages; their records are counted even if they fail it
   */
  public LogStreams streams(Call call, TimeRange range, Filter pages, Filter filter) {
    return streams(call, range, pages, filter, Sampling.NONE);
  }

  /** The same, with counts that may be estimates. */
  public LogStreams streams(
      Call call, TimeRange range, Filter pages, Filter filter, Sampling sampling) {
    return catalogue.streams(call, range, pages, filter, sampling);
  }

  /** Counts the pages that a search must read according to the indexes. */
  public PageCounts countPages(Call call, TimeRange range, Filter filter) {
    return catalogue.countPages(call, range, filter);
  }

  /** Describes the tenant's stored records. */
  public StorageTotals storageTotals(Call call) {
    return catalogue.storageTotals(call);
  }

  /** Returns warnings for the gaps in any shard's ingest log that affect a read of the range. */
  public List<Warning> gapWarnings(Call call, TimeRange range) {
    return catalogue.gapWarnings(call, range);
  }

  /**
   * Returns the records as lines, for one LogQL query.
   *
   * @param now the current time for templates
   */
  public ShardLines lines(Call call, Instant now) {
    return new ShardLines(shards, call, now);
  }

  /**
   * Opens a live tail of the matching records. The caller must close it.
   *
   * @param call used only to open the tail
   * @param budgets for the polls of the tail
   * @param cursor from an earlier tail; empty for the records that arrive from now on
   * @param capacity maximum number of records that a shard delivers at a time
   * @throws IllegalArgumentException if the cursor is not a tail's
   */
  public RecordTail tail(Call call, Budgets budgets, Filter filter, String cursor, int capacity) {
    return RecordTail.open(shards, call, budgets, filter, cursor, capacity);
  }
}
