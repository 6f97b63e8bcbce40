package io.heliograph.tracestore;

import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.store.PageStoreConsumer;
import io.heliograph.ingestlog.store.PublishedFrames;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.engine.shard.PageStoreEnvironment;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.paging.SearchableFrames;
import io.heliograph.storage.search.PageCounts;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.storage.usage.PageUsageReader;
import io.heliograph.storage.view.Holdings;
import io.heliograph.tracestore.catalogue.AttributeKeys;
import io.heliograph.tracestore.catalogue.AttributeValueCount;
import io.heliograph.tracestore.catalogue.AttributeValueRequest;
import io.heliograph.tracestore.catalogue.AttributeValues;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.Operation;
import io.heliograph.tracestore.catalogue.OperationCount;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.catalogue.OperationSeriesRequest;
import io.heliograph.tracestore.catalogue.OperationTotals;
import io.heliograph.tracestore.catalogue.Operations;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.catalogue.ServiceCount;
import io.heliograph.tracestore.catalogue.ServiceGraph;
import io.heliograph.tracestore.catalogue.Services;
import io.heliograph.tracestore.catalogue.SpanChoice;
import io.heliograph.tracestore.live.LiveSpans;
import io.heliograph.tracestore.outline.OutlineCache;
import io.heliograph.tracestore.page.ServiceTally;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.read.TraceParts;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.read.TraceReader;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.read.TreeReader;
import io.heliograph.tracestore.search.EndedSpanScan;
import io.heliograph.tracestore.search.EndedSpanScanner;
import io.heliograph.tracestore.search.ExclusiveLabels;
import io.heliograph.tracestore.search.SearchGaps;
import io.heliograph.tracestore.search.SlowestTraces;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.SpanSamples;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.search.SpanScanner;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.search.TraceSearcher;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.trace.SpanLabel;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * All spans of all tenants: {@link #consumer} takes them from the ingest log, all else finds them,
 * by trace ID and by search.
 *
 * <p>{@link #close} is confined to the consumer's thread, all other methods may be called by any
 * thread, many at once. A tenant that has sent nothing is answered like an empty store. A read
 * whose time or bytes run out answers with what it found and says so; one that would need more
 * memory than it may have fails with {@link io.heliograph.storage.file.CapacityExceededException}.
 */
public final class TraceStore implements AutoCloseable {

  private final PageStoreConsumer<LiveSpans> consumer;
  private final PageStore<LiveSpans> store;
  private final OutlineCache outlines = new OutlineCache();

  private TraceStore(PageStoreConsumer<LiveSpans> consumer) {
    this.consumer = consumer;
    this.store = consumer.store();
  }

  /** Opens the store in {@code directory}, made if missing, rolled back to its last checkpoint. */
  public static TraceStore open(
      TraceStoreConfig config, Path directory, PageStoreEnvironment environment) {
    SpanIntake intake = new SpanIntake(config, environment.nanoTime());
    return new TraceStore(
        PageStoreConsumer.open(Signal.TRACES, directory, config.pages(), environment, intake));
  }

  /** The log consumer for spans and deletions; it is closed with the store. */
  public PageStoreConsumer<LiveSpans> consumer() {
    return consumer;
  }

  /** The event times at which spans were added or removed. */
  public ChangeTracker changes() {
    return consumer.store().changes();
  }

  /**
   * Reads a whole trace exactly as it was sent; identical spans come once. Spans of one resource
   * and scope may be spread over several {@code ResourceSpans}, also within a part.
   */
  public TraceRead trace(String tenant, TraceId traceId, SearchBudget budget, TraceParts parts) {
    return readTrace(tenant, traceId, budget, reads -> TraceReader.all(reads, traceId, parts));
  }

  /** Reads chosen spans of a trace exactly as they were sent; those not there are left out. */
  public TraceRead spans(
      String tenant, TraceId traceId, Set<SpanId> spanIds, SearchBudget budget, TraceParts parts) {
    return readTrace(
        tenant, traceId, budget, reads -> TraceReader.some(reads, traceId, spanIds, parts));
  }

  /**
   * Reads what a waterfall of the trace is drawn from, as docs/format/trace-skeleton.md describes.
   *
   * @param parts takes the bytes, part by part; each is its own from then on. May block
   */
  public TraceRead skeleton(
      String tenant,
      TraceId traceId,
      boolean withSpanIds,
      SearchBudget budget,
      Consumer<ByteBuffer> parts) {
    return readTrace(
        tenant, traceId, budget, reads -> TreeReader.skeleton(reads, traceId, withSpanIds, parts));
  }

  /**
   * Reads traces as trees.
   *
   * @param visitor takes them in the order given, skipping missing ones. Once the budget is used up
   *     it is shown no more, nor the one that was being read. Each tree reuses the memory of the
   *     one before; the last one's counts against the budget until that is closed
   */
  public ReadOutcome trees(
      String tenant, List<TraceId> traceIds, SearchBudget budget, Consumer<StoredTree> visitor) {
    return read(tenant, budget, reads -> TreeReader.show(reads, traceIds, visitor));
  }

  /**
   * Finds traces.
   *
   * @throws IllegalArgumentException if the filter names an unknown field or has a malformed value
   *     or expression, or the cursor is not one of this search; the message says what was expected
   */
  public TraceSearchResult search(String tenant, TraceSearch search, SearchBudget budget) {
    return read(
        tenant,
        budget,
        reads ->
            SearchGaps.limit(reads, search, TraceSearcher.search(reads, search, outlines, tenant)));
  }

  /** How far searches see; a search with a cursor waits for it. */
  public SearchableFrames searchable() {
    return new PublishedFrames(consumer);
  }

  /**
   * Finds the slowest traces with a matching span that starts in {@code range}, and little else:
   * see {@link SlowestTraces}.
   *
   * @param limit traces wanted, at least 1
   * @throws IllegalArgumentException if the filter is malformed
   */
  public TraceSearchResult slowest(
      String tenant, TimeRange range, Filter filter, int limit, SearchBudget budget) {
    return read(tenant, range, budget, reads -> SlowestTraces.find(reads, range, filter, limit));
  }

  /**
   * Adds spans, as columns, to the accumulators of an aggregation.
   *
   * @throws IllegalArgumentException if the filter names an unknown field or has a malformed value
   *     or expression
   */
  public ReadOutcome aggregate(
      String tenant, SpanScan scan, SearchBudget budget, Aggregation<SpanRows, ?> aggregation) {
    return read(
        tenant,
        scan.range(),
        budget,
        reads -> SpanScanner.aggregate(reads, scan, () -> outlines.of(tenant), aggregation));
  }

  /** As {@link #aggregate}, but selects spans by their end time. */
  public EndedSpanScan.Outcome aggregateEnded(
      String tenant,
      EndedSpanScan scan,
      SearchBudget budget,
      Aggregation<SpanRows, ?> aggregation) {
    return read(
        tenant, scan.ends(), budget, reads -> EndedSpanScanner.aggregate(reads, scan, aggregation));
  }

  /**
   * As {@link #aggregate}, for a caller that keeps no partial results.
   *
   * @param sink called by several threads at once, in no order
   */
  public ReadOutcome scan(
      String tenant, SpanScan scan, SearchBudget budget, Consumer<SpanRows> sink) {
    return aggregate(tenant, scan, budget, new Aggregation<>(() -> new Forwarder(sink)));
  }

  private record Forwarder(Consumer<SpanRows> sink) implements Accumulator<SpanRows, Forwarder> {

    @Override
    public void add(SpanRows rows) {
      sink.accept(rows);
    }

    @Override
    public void merge(Forwarder other) {}
  }

  /**
   * How many pages a search for these spans has to read, as the index says; pages with the rest of
   * their traces are not included.
   *
   * @throws IllegalArgumentException as {@link #search}
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time is used up
   */
  public PageCounts countPages(String tenant, TimeRange range, Filter filter, SearchBudget budget) {
    Candidates candidates =
        CandidateDerivation.derive(SpanFilter.bind(filter), SpanFields.INSTANCE);
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      return snapshot.count(candidates, range, budget);
    }
  }

  /**
   * Answers a question from a sample of the spans.
   *
   * @param question reads spans as often as it must: they don't change meanwhile
   */
  public <T> T sample(String tenant, SearchBudget budget, Function<SpanSamples, T> question) {
    return read(tenant, budget, reads -> question.apply(new SpanSamples(reads)));
  }

  /** The services that have spans starting in {@code range}, by name. */
  public Listing<ServiceCount> services(String tenant, TimeRange range, SearchBudget budget) {
    return read(tenant, budget, reads -> Services.list(reads, range));
  }

  /**
   * The operations that have spans starting in {@code range}, by service, name and kind.
   *
   * @param service whose operations; empty: of all
   */
  public Listing<OperationCount> operations(
      String tenant, Optional<String> service, TimeRange range, SearchBudget budget) {
    return read(tenant, budget, reads -> Operations.list(reads, service, range));
  }

  /** How operations went in each step of a range, by descending total duration. */
  public Listing<OperationSeries> operationSeries(
      String tenant, OperationSeriesRequest request, SearchBudget budget) {
    return read(tenant, budget, reads -> Operations.series(reads, request));
  }

  /**
   * How some operations went in {@code range}, in no order; operations without a span are left out.
   */
  public Listing<OperationTotals> operationTotals(
      String tenant, Set<Operation> operations, TimeRange range, SearchBudget budget) {
    return read(tenant, budget, reads -> Operations.totals(reads, operations, range));
  }

  /**
   * How the operations of chosen spans went in {@code range}: all of them, each with one step, in
   * no order.
   *
   * @throws IllegalArgumentException if the choice's filter is malformed
   */
  public Listing<OperationSeries> operationTotals(
      String tenant, SpanChoice choice, TimeRange range, SearchBudget budget) {
    return read(tenant, budget, reads -> Operations.totals(reads, choice, range));
  }

  /**
   * Who called whom in {@code range}, most frequent calls first.
   *
   * @param limit pairs wanted
   */
  public Listing<ServiceCall> serviceGraph(
      String tenant, TimeRange range, int limit, SearchBudget budget) {
    return read(tenant, budget, reads -> ServiceGraph.read(reads, range, limit));
  }

  /**
   * The attribute keys of spans that match and start in {@code range}, by key and level.
   *
   * @throws IllegalArgumentException if the filter is malformed
   */
  public Listing<AttributeKey> attributeKeys(
      String tenant, TimeRange range, Filter filter, SearchBudget budget) {
    return read(tenant, budget, reads -> AttributeKeys.list(reads, range, filter));
  }

  /**
   * The values of a field, most frequent first.
   *
   * @throws IllegalArgumentException if the filter is malformed or the field unknown
   */
  public Listing<AttributeValueCount> attributeValues(
      String tenant, AttributeValueRequest request, SearchBudget budget) {
    return read(tenant, budget, reads -> AttributeValues.list(reads, request));
  }

  private <T> T read(String tenant, SearchBudget budget, Function<TraceReads, T> question) {
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      return question.apply(new TraceReads(snapshot, budget));
    }
  }

  /** For a read about a range that also looks outside it for the other spans of its traces. */
  private <T> T read(
      String tenant, TimeRange range, SearchBudget budget, Function<TraceReads, T> question) {
    return read(
        tenant,
        budget,
        reads -> {
          reads.snapshot().limitGapsTo(range);
          return question.apply(reads);
        });
  }

  private TraceRead readTrace(
      String tenant,
      TraceId traceId,
      SearchBudget budget,
      Function<TraceReads, TraceRead> question) {
    try (SearchSnapshot snapshot =
        store.snapshot(tenant, lane -> lane.has(traceId.high(), traceId.low()))) {
      return question.apply(new TraceReads(snapshot, budget));
    }
  }

  /**
   * The label values that only the spans matching a filter and starting in a range have.
   *
   * @throws IllegalArgumentException if the filter is malformed
   */
  public Listing<SpanLabel> exclusiveLabels(
      String tenant, Filter filter, TimeRange range, SearchBudget budget) {
    return read(tenant, budget, reads -> ExclusiveLabels.find(reads, filter, range));
  }

  /** The warnings about gaps of the ingest log that a read of a range carries. */
  public List<String> gapWarnings(TimeRange range) {
    return consumer.gapWarnings(range);
  }

  /** The tenants that have spans. */
  public List<String> tenants() {
    return store.tenants();
  }

  /** The storage used by the tenant's spans in {@code range}, by service and by attribute. */
  public PageUsage usage(String tenant, TimeRange range, SearchBudget budget) {
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      return PageUsageReader.read(
          snapshot, range, new ServiceTally.Usage(), PageUsageReader.SAMPLED_PAGES, budget);
    }
  }

  /** How much there is of the tenant; rows are spans, and their time is when they start. */
  public Holdings holdings(String tenant) {
    return store.holdings(tenant);
  }

  /** Checkpoints, unless storage has failed, and closes. Idempotent. */
  @Override
  public void close() {
    consumer.close();
  }
}
