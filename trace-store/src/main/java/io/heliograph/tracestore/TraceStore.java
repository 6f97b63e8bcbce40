package io.heliograph.tracestore;

import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.consumer.PageStoreConsumer;
import io.heliograph.consumer.PagedSignalStore;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.engine.Compactions;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.engine.deletion.DeletionScan;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.engine.thinning.Thinnings;
import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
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
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.storage.usage.PageUsageReader;
import io.heliograph.tracestore.catalogue.AttributeKeys;
import io.heliograph.tracestore.catalogue.AttributeValueCount;
import io.heliograph.tracestore.catalogue.AttributeValueRequest;
import io.heliograph.tracestore.catalogue.AttributeValues;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.RedCatalogue;
import io.heliograph.tracestore.catalogue.RedRequest;
import io.heliograph.tracestore.catalogue.RedSums;
import io.heliograph.tracestore.catalogue.RollupValues;
import io.heliograph.tracestore.catalogue.ServiceCount;
import io.heliograph.tracestore.catalogue.Services;
import io.heliograph.tracestore.copy.CopiedExtents;
import io.heliograph.tracestore.copy.CopySources;
import io.heliograph.tracestore.copy.SpanCopy;
import io.heliograph.tracestore.dependency.DependencyRead;
import io.heliograph.tracestore.dependency.StoredCalls;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.NeededSpans;
import io.heliograph.tracestore.extract.Projection;
import io.heliograph.tracestore.join.CrossingTraces;
import io.heliograph.tracestore.join.SplitRequests;
import io.heliograph.tracestore.live.LiveSpans;
import io.heliograph.tracestore.outline.ExtentCopier;
import io.heliograph.tracestore.outline.OutlineCache;
import io.heliograph.tracestore.page.CompactionPlan;
import io.heliograph.tracestore.page.ServiceTally;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPageMerger;
import io.heliograph.tracestore.page.SpanSampler;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.read.TraceParts;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.read.TraceReader;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.read.TreeReader;
import io.heliograph.tracestore.rollup.KnownServices;
import io.heliograph.tracestore.rollup.RedReads;
import io.heliograph.tracestore.rollup.ServiceRollups;
import io.heliograph.tracestore.rollup.ServiceView;
import io.heliograph.tracestore.rollup.ThinnedNames;
import io.heliograph.tracestore.search.EndedSpanScan;
import io.heliograph.tracestore.search.EndedSpanScanner;
import io.heliograph.tracestore.search.ExclusiveLabels;
import io.heliograph.tracestore.search.JoinScan;
import io.heliograph.tracestore.search.SearchGaps;
import io.heliograph.tracestore.search.SlowestTraces;
import io.heliograph.tracestore.search.SpanCopier;
import io.heliograph.tracestore.search.SpanDeletion;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.SpanSamples;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.search.SpanScanner;
import io.heliograph.tracestore.search.SpanThinning;
import io.heliograph.tracestore.search.StepScan;
import io.heliograph.tracestore.search.StepScanner;
import io.heliograph.tracestore.search.TraceIdRollup;
import io.heliograph.tracestore.search.TraceJoin;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.search.TraceSearcher;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.trace.RootWeight;
import io.heliograph.wire.trace.SpanLabel;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Stores the spans of all tenants. {@link #consumer} ingests them from the ingest log; the other
 * methods query them by trace ID or by search.
 *
 * <p>{@link #close} is confined to the consumer's thread; all other methods are thread-safe. An
 * unknown tenant gets empty results. A read that exceeds its time or byte limit returns a partial
 * result, flagged as incomplete. A read that exceeds its memory limit fails with {@link
 * io.heliograph.base.file.CapacityExceededException}.
 */
public final class TraceStore extends PagedSignalStore<LiveSpans> {

  /** Larger pages make scans faster, and reading a trace slower. */
  private static final int COMPACTED_PAGE_FACTOR = 2;

  private final PageStore<LiveSpans> store;
  private final ServiceRollups serviceRollups;
  private final OutlineCache outlines;
  private final CopySources sources;
  private final int pageSpans;
  private final StoredSamples storedSamples;

  /** Present in the view of a {@link #sample}. */
  private final Optional<Sample> sampled;

  private TraceStore(
      PageStoreConsumer<LiveSpans> consumer,
      ServiceRollups serviceRollups,
      Rollups rollups,
      OutlineCache outlines,
      CopySources sources,
      int pageSpans,
      StoredSamples storedSamples,
      Optional<Sample> sampled) {
    super(consumer, rollups);
    this.storedSamples = storedSamples;
    this.sampled = sampled;
    this.pageSpans = pageSpans;
    this.store = consumer.store();
    this.serviceRollups = serviceRollups;
    this.outlines = outlines;
    this.sources = sources;
  }

  /** Opens the store at its last checkpoint, creating {@code directory} if it is missing. */
  public static TraceStore open(
      TraceStoreConfig config, Path directory, PageStoreEnvironment environment) {
    KnownServices known = new KnownServices(environment.clock());
    SpanIngest intake = new SpanIngest(config, known, environment.nanoTime());
    PageStoreConsumer<LiveSpans> consumer =
        PageStoreConsumer.open(Signal.TRACES, directory, config.pages(), environment, intake);
    FrozenRollups frozen = new FrozenRollups(directory);
    ServiceRollups services = new ServiceRollups(directory, frozen, known, environment.clock());
    StoredSamples samples =
        new StoredSamples(
            directory, config.pages().sampleRows(), SpanSampler.INSTANCE, environment.clock());
    Rollups rollups =
        new Rollups(
            consumer.store(),
            directory,
            page -> new SpanPage(page).starts(),
            environment.clock(),
            frozen,
            List.of(services, samples));
    return new TraceStore(
        consumer,
        services,
        rollups,
        new OutlineCache(),
        CopySources.NONE,
        config.pageSpans(),
        samples,
        Optional.empty());
  }

  /**
   * Returns a view of this store in which a trace also has its spans from other shards. Spans are
   * still found and counted only in this store. Do not close the view.
   */
  public TraceStore copyingFrom(CopySources others) {
    return view(others, sampled);
  }

  private TraceStore view(CopySources others, Optional<Sample> sample) {
    return new TraceStore(
        consumer(), serviceRollups, rollups(), outlines, others, pageSpans, storedSamples, sample);
  }

  /** Opens a sample for the caller to close; see {@link StoredSamples#open}. */
  public SampledSpans sample(
      TenantScope scope, TimeRange range, long rows, Sample.Unit unit, SearchBudget budget) {
    SearchSnapshot all = store.snapshot(scope);
    try {
      all.limitGapsTo(range);
      Sample sample = storedSamples.open(scope.tenant(), all, range, rows, unit, budget);
      return new SampledSpans(view(sources, Optional.of(sample)), sample, all);
    } catch (RuntimeException e) {
      all.close();
      throw e;
    }
  }

  /**
   * The weighted roots of some traces; empty if no span that starts in the range can inherit a
   * weight.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
   */
  public Map<TraceId, RootWeight> rootWeights(
      TenantScope scope, Supplier<List<TraceId>> traceIds, TimeRange starts, SearchBudget budget) {
    return read(
        scope,
        budget,
        reads ->
            reads.roots().mayApply(starts) ? reads.roots().find(traceIds.get(), starts) : Map.of());
  }

  /** Copies the spans of traces to another shard, which masks them; see {@link SpanCopier#copy}. */
  public SpanCopy copy(
      TenantScope scope,
      int shard,
      List<TraceId> traceIds,
      Optional<LogEnds> pinned,
      SearchBudget budget) {
    return read(scope, budget, reads -> SpanCopier.copy(reads.unmasked(), shard, traceIds, pinned));
  }

  /** Copies the extents of traces to another shard; see {@link ExtentCopier#copy}. */
  public CopiedExtents copyExtents(
      TenantScope scope,
      int shard,
      long fromOffset,
      long rowsMax,
      Predicate<TraceId> isShared,
      SearchBudget budget) {
    return read(
        scope,
        budget,
        reads -> ExtentCopier.copy(reads.unmasked(), shard, fromOffset, rowsMax, isShared));
  }

  /**
   * Rewrites the next partition that a thinning decision applies to. The owner must call it
   * repeatedly, on a background thread.
   *
   * @param kinds the rollups that survive besides those of services. That of trace IDs does not,
   *     because it would be mostly about removed traces
   * @return false if no partition is waiting
   */
  public boolean thin(List<RollupKind<?>> kinds, BooleanSupplier isCancelled) {
    return store.thin(
        new Thinnings.Worker(
            decision -> new SpanThinning(decision, pageSpans),
            rollups()
                .freezer(kinds.stream().filter(kind -> kind != TraceIdRollup.INSTANCE).toList()),
            isCancelled));
  }

  /**
   * Rewrites the next sealed partition by service; see {@link CompactionPlan}. The owner must call
   * it repeatedly, on one background thread.
   *
   * @return false if no partition is waiting
   */
  public boolean compact(BooleanSupplier isCancelled) {
    int spans = COMPACTED_PAGE_FACTOR * pageSpans;
    return store.compact(
        new Compactions.Worker(
            new CompactionPlan(spans)::of,
            sink -> new SpanPageMerger(spans, sink),
            rollups()::isSummarized,
            isCancelled));
  }

  /**
   * Finds the traces that a decision with these offsets and this range must keep, so that every
   * trace stays whole; see {@link CrossingTraces}.
   *
   * @return empty if the read was incomplete
   */
  public Optional<TraceSet> splitTraces(
      TenantScope scope, long afterOffset, long lastOffset, TimeRange range, SearchBudget budget) {
    return read(scope, budget, reads -> CrossingTraces.find(reads, afterOffset, lastOffset, range));
  }

  /**
   * Reads a whole trace exactly as it was sent, without duplicate spans. Spans of one resource and
   * scope may be spread over several {@code ResourceSpans}, even within a part.
   */
  public TraceRead trace(
      TenantScope scope, TraceId traceId, SearchBudget budget, TraceParts parts) {
    return readTrace(scope, traceId, budget, reads -> TraceReader.all(reads, traceId, parts));
  }

  /** Reads the given spans of a trace exactly as they were sent. Unknown span IDs are ignored. */
  public TraceRead spans(
      TenantScope scope,
      TraceId traceId,
      Set<SpanId> spanIds,
      SearchBudget budget,
      TraceParts parts) {
    return readTrace(
        scope, traceId, budget, reads -> TraceReader.some(reads, traceId, spanIds, parts));
  }

  /**
   * Reads the trace's skeleton, the columns needed to draw a waterfall. See
   * docs/format/trace-skeleton.md.
   *
   * @param parts receives the bytes in parts and takes ownership of each buffer. May block
   */
  public TraceRead skeleton(
      TenantScope scope,
      TraceId traceId,
      boolean withSpanIds,
      SearchBudget budget,
      Consumer<ByteBuffer> parts) {
    return readTrace(
        scope, traceId, budget, reads -> TreeReader.skeleton(reads, traceId, withSpanIds, parts));
  }

  /**
   * Reads traces as trees.
   *
   * @param visitor receives the trees in the given order; missing traces are skipped. When the
   *     budget runs out, the current and remaining traces are omitted. Each tree reuses the
   *     previous tree's memory; the last tree counts against the budget until the budget is closed
   */
  public ReadOutcome trees(
      TenantScope scope,
      List<TraceId> traceIds,
      SearchBudget budget,
      Consumer<StoredTree> visitor) {
    return read(scope, budget, reads -> TreeReader.show(reads, traceIds, visitor));
  }

  /**
   * Finds traces.
   *
   * @throws IllegalArgumentException if the filter names an unknown field or has a malformed value
   *     or expression, or the cursor belongs to another search; the message says what was expected
   */
  public TraceSearchResult search(TenantScope scope, TraceSearch search, SearchBudget budget) {
    try (RollupReader reader = rollups().reader(scope, budget)) {
      TraceReads reads = new TraceReads(reader, budget, sources);
      return SearchGaps.limit(
          reads, search, TraceSearcher.search(reads, search, outlines, scope.tenant()));
    }
  }

  /**
   * Finds the slowest traces with a matching span that starts in {@code range}. Cheap, but
   * approximate if many traces match: see {@link SlowestTraces}.
   *
   * @param limit maximum number of traces, at least 1
   * @throws IllegalArgumentException if the filter is malformed
   */
  public TraceSearchResult slowest(
      TenantScope scope, TimeRange range, Filter filter, int limit, SearchBudget budget) {
    TraceSearch search = new TraceSearch(range, filter, TraceOrder.DURATION, limit, "");
    return read(
        scope,
        range,
        budget.branch(),
        reads -> SlowestTraces.find(reads, storedSamples, scope.tenant(), search));
  }

  /**
   * Adds spans, as columns, to the accumulators of an aggregation.
   *
   * @throws IllegalArgumentException if the filter names an unknown field or has a malformed value
   *     or expression
   */
  public ReadOutcome aggregate(
      TenantScope scope, SpanScan scan, SearchBudget budget, Aggregation<SpanRows, ?> aggregation) {
    return read(
        scope,
        scan.range(),
        budget,
        reads ->
            SpanScanner.aggregate(reads, scan, () -> outlines.of(scope.tenant()), aggregation));
  }

  /** As {@link #aggregate}, newest first. If a limit stops it, it says which steps are exact. */
  public ReadOutcome aggregateSteps(
      TenantScope scope, StepScan scan, SearchBudget budget, Aggregation<SpanRows, ?> aggregation) {
    return read(
        scope,
        scan.spans().range(),
        budget,
        reads ->
            StepScanner.aggregate(reads, scan, () -> outlines.of(scope.tenant()), aggregation));
  }

  /** As {@link #aggregate}, but selects spans by their end time. */
  public EndedSpanScan.Outcome aggregateEnded(
      TenantScope scope,
      EndedSpanScan scan,
      SearchBudget budget,
      Aggregation<SpanRows, ?> aggregation) {
    return read(
        scope, scan.ends(), budget, reads -> EndedSpanScanner.aggregate(reads, scan, aggregation));
  }

  /** As above, and then corrects the counts of requests in the same snapshot. */
  public ReadOutcome aggregateEnded(
      TenantScope scope,
      EndedSpanScan scan,
      SearchBudget budget,
      Aggregation<SpanRows, ?> aggregation,
      SplitRequests corrections) {
    return read(
        scope,
        scan.ends(),
        budget,
        reads -> {
          var _ = EndedSpanScanner.aggregate(reads, scan, aggregation);
          reads.run(() -> corrections.run(reads, serviceRollups.view(scope.tenant()).hashes()));
          return reads.outcome();
        });
  }

  /**
   * Adds traces, as joined columns, to the accumulators of an aggregation. If a limit stops it, all
   * traces with a match in the covered part have been added.
   *
   * @throws IllegalArgumentException as {@link #aggregate}
   */
  public ReadOutcome join(
      TenantScope scope,
      JoinScan scan,
      SearchBudget budget,
      Aggregation<JoinedSpans, ?> aggregation) {
    return joining(
        scope, scan.range(), budget, reads -> TraceJoin.aggregate(reads, scan, aggregation));
  }

  /** As {@link #join}, but selects spans by their end time. */
  public EndedSpanScan.Outcome joinEnded(
      TenantScope scope,
      EndedSpanScan scan,
      NeededSpans needed,
      Projection projection,
      SearchBudget budget,
      Aggregation<JoinedSpans, ?> aggregation) {
    return joining(
        scope,
        scan.ends(),
        budget,
        reads -> EndedSpanScanner.join(reads, scan, needed, projection, aggregation));
  }

  /**
   * As {@link #aggregate}, for a caller that keeps no partial results.
   *
   * @param sink called concurrently, in no particular order
   */
  public ReadOutcome scan(
      TenantScope scope, SpanScan scan, SearchBudget budget, Consumer<SpanRows> sink) {
    return aggregate(scope, scan, budget, new Aggregation<>(() -> new Forwarder(sink)));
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
   * Counts the pages that a search must read according to the index, excluding pages that hold only
   * other spans of the matching traces.
   *
   * @throws IllegalArgumentException as {@link #search}
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time limit is
   *     exceeded
   */
  public PageCounts countPages(
      TenantScope scope, TimeRange range, Filter filter, SearchBudget budget) {
    Candidates candidates =
        CandidateDerivation.derive(SpanFilter.bind(filter), SpanFields.INSTANCE);
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      return snapshot.count(candidates, range, budget);
    }
  }

  /** Opens a snapshot to sample from. The caller must close it. */
  public SpanSamples samples(TenantScope scope, SearchBudget budget) {
    return new SpanSamples(
        new TraceReads(
            sampled.map(Sample::snapshot).orElseGet(() -> store.snapshot(scope)), budget, sources));
  }

  /** Lists the services that have spans starting in {@code range}, sorted by name. */
  public Listing<ServiceCount> services(TenantScope scope, TimeRange range, SearchBudget budget) {
    ServiceView view = serviceRollups.view(scope.tenant());
    return read(
        scope,
        budget,
        reads ->
            reads.snapshot().isThinned(range)
                ? Services.listThinned(new RedReads(view, 0, reads, false, sampled), range)
                : Services.list(reads, range));
  }

  /** Queries the rate, errors and duration of this store's spans. */
  public RedCatalogue red(TenantScope scope, SearchBudget budget) {
    ServiceNames names = serviceNames(scope.tenant());
    return new RedCatalogue(
        request -> List.of(sums(scope, request, names.hasNamesakes(), budget)),
        names,
        scope.services(),
        false,
        budget);
  }

  /**
   * The names of the tenant's services that this store has, and of those {@linkplain #addService
   * added}.
   */
  public ServiceNames serviceNames(String tenant) {
    return serviceRollups
        .known()
        .names(
            tenant,
            () -> serviceRollups.view(tenant),
            () -> store.snapshot(TenantScope.all(tenant)));
  }

  /** Makes a service known whose data is in another store. */
  public void addService(String tenant, ServiceId service) {
    serviceRollups.known().add(tenant, service);
  }

  public LimitSource limits() {
    return serviceRollups.known();
  }

  /**
   * Runs this store's part of a query of a {@link RedCatalogue}.
   *
   * @param withNamespaces see {@link RedReads}
   * @throws IllegalArgumentException if the request's filter is malformed
   */
  public RedSums sums(
      TenantScope scope, RedRequest request, boolean withNamespaces, SearchBudget budget) {
    ServiceView view = serviceRollups.view(scope.tenant());
    long removals = changes().removalVersion(scope.tenant());
    return read(
        scope,
        budget,
        reads -> request.read(new RedReads(view, removals, reads, withNamespaces, sampled)));
  }

  /** Runs this store's part of the analysis of a database, queue or external host. */
  public <R> R analyze(TenantScope scope, DependencyRead<R> part, SearchBudget budget) {
    try (RollupReader reader = rollups().reader(scope, budget)) {
      TraceReads reads = new TraceReads(reader.snapshot(), budget, sources);
      return part.read(reads, reader, new StoredCalls(storedSamples, scope.tenant(), reads));
    }
  }

  /**
   * Lists the attribute keys of matching spans that start in {@code range}, sorted by key and
   * level.
   *
   * @throws IllegalArgumentException if the filter is malformed
   */
  public Listing<AttributeKey> attributeKeys(
      TenantScope scope, TimeRange range, Filter filter, SearchBudget budget) {
    return read(scope, budget, reads -> AttributeKeys.list(reads, range, filter));
  }

  /**
   * All values of a field with their counts, unordered; see {@link AttributeValues#top}.
   *
   * @throws IllegalArgumentException if the filter is malformed or the field unknown
   */
  public Listing<AttributeValueCount> attributeValues(
      TenantScope scope, AttributeValueRequest request, SearchBudget budget) {
    ServiceView view = serviceRollups.view(scope.tenant());
    return read(
        scope,
        budget,
        reads -> {
          Optional<Listing<AttributeValueCount>> counted =
              sampled.isPresent() || reads.snapshot().isThinned(request.range())
                  ? Optional.empty()
                  : RollupValues.list(new RedReads(view, 0, reads, false, sampled), request);
          return counted.orElseGet(
              () -> AttributeValues.list(reads, request, _ -> Optional.empty()));
        });
  }

  /** As above, with the {@linkplain SampledSpans#weights weights} of a sample. */
  public Listing<AttributeValueCount> attributeValues(
      TenantScope scope,
      AttributeValueRequest request,
      Function<SpanPage, Optional<long[]>> weights,
      SearchBudget budget) {
    return read(scope, budget, reads -> AttributeValues.list(reads, request, weights));
  }

  private <T> T read(TenantScope scope, SearchBudget budget, Function<TraceReads, T> action) {
    if (sampled.isPresent()) {
      return action.apply(new TraceReads(sampled.get().snapshot(), budget, sources));
    }
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      return action.apply(new TraceReads(snapshot, budget, sources));
    }
  }

  /**
   * Runs a read of a time range that also fetches its traces' spans from outside the range. Only
   * gaps in the range are reported.
   */
  private <T> T read(
      TenantScope scope, TimeRange range, SearchBudget budget, Function<TraceReads, T> action) {
    return read(
        scope,
        budget,
        reads -> {
          reads.snapshot().limitGapsTo(range);
          return action.apply(reads);
        });
  }

  /** Likewise, for a read that finds the spans of many traces with the rollups. */
  private <T> T joining(
      TenantScope scope, TimeRange range, SearchBudget budget, Function<TraceReads, T> action) {
    if (sampled.isPresent()) {
      return read(scope, range, budget, action);
    }
    try (RollupReader reader = rollups().reader(scope, budget)) {
      reader.snapshot().limitGapsTo(range);
      return action.apply(new TraceReads(reader, budget, sources));
    }
  }

  private TraceRead readTrace(
      TenantScope scope,
      TraceId traceId,
      SearchBudget budget,
      Function<TraceReads, TraceRead> action) {
    try (SearchSnapshot snapshot =
        store.snapshot(scope, lane -> lane.has(traceId.high(), traceId.low()))) {
      snapshot.ignoreThinning();
      return action.apply(new TraceReads(snapshot, budget, sources));
    }
  }

  /**
   * Finds the label values that occur only in spans that match the filter and start in the range.
   *
   * @param among the values to check; empty for all values of the matching spans
   * @throws IllegalArgumentException if the filter is malformed
   */
  public Listing<SpanLabel> exclusiveLabels(
      TenantScope scope,
      Filter filter,
      TimeRange range,
      Optional<List<SpanLabel>> among,
      SearchBudget budget) {
    return read(
        scope,
        budget,
        reads -> {
          ThinnedNames thinned = ThinnedNames.of(rollups(), reads, new SpanDeletion(filter, range));
          return among
              .map(labels -> ExclusiveLabels.among(reads, filter, range, thinned::mayHave, labels))
              .orElseGet(() ->
                  ExclusiveLabels.find(reads, filter, range, thinned::mayHave, thinned.deleted()));
        });
  }

  /** Visits the spans that a deletion would remove; see {@link DeletionScan#run}. */
  public List<Warning> scanDeletion(
      String tenant,
      Supplier<PageEdit> deletion,
      SearchBudget budget,
      BiConsumer<PageReader, RowSet> visitor) {
    try (SearchSnapshot snapshot = store.snapshot(TenantScope.all(tenant))) {
      return DeletionScan.run(snapshot, deletion, budget, visitor);
    }
  }

  /** The storage used by the tenant's spans in {@code range}; see {@link PageUsageReader#read}. */
  public PageUsage usage(TenantScope scope, TimeRange range, int samples, SearchBudget budget) {
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      snapshot.ignoreThinning();
      return PageUsageReader.read(snapshot, range, new ServiceTally.Usage(), samples, budget);
    }
  }
}
