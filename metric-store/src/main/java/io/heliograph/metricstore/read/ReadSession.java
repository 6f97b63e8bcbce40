package io.heliograph.metricstore.read;

import com.google.common.collect.Maps;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.copy.SeriesCopies;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.head.PointBuffer;
import io.heliograph.metricstore.index.ResourceFilters;
import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.series.TimeWindows;
import io.heliograph.metricstore.span.SpanShares;
import io.heliograph.metricstore.state.BlockSeries;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.OpenBlock;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.metricstore.state.TenantView;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.remote.RemoteReadException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The state of one read: its block references, statistics and warnings. Confined to the query
 * thread.
 */
public final class ReadSession implements AutoCloseable {

  /** Memory per selected series, excluding its parts, which the indexes own. */
  private static final long SERIES_BYTES = 200;

  /** Memory of the references to the parts of a series. */
  private static final long PARTS_BYTES = 40;

  /** The decoded size of a number, as {@link SeriesPoints#sizeBytes} counts it. */
  private static final long NUMBER_BYTES = 36;

  /** Numbers are charged to the budget in batches of this size, because threads share it. */
  private static final int UNCHARGED_NUMBERS_MAX = 1 << 14;

  /**
   * The state that reads share, and the series that they include.
   *
   * @param corruption notified of corrupt blocks
   * @param gapWarnings reports why points of any tenant may be missing
   * @param ownership selects among the store's own series
   * @param copies series of other shards, which are read in addition
   * @param condition further restricts the store's own series
   */
  public record Environment(
      IndexCache cache,
      SelectionCache selections,
      Consumer<CorruptFileException> corruption,
      GapWarnings gapWarnings,
      SeriesOwnership ownership,
      Optional<SeriesCopies> copies,
      Optional<Predicate<SeriesParts>> condition) {

    public Environment with(GapWarnings other) {
      return new Environment(cache, selections, corruption, other, ownership, copies, condition);
    }

    public Environment with(SeriesOwnership own, Optional<SeriesCopies> others) {
      return new Environment(cache, selections, corruption, gapWarnings, own, others, condition);
    }

    public Environment matching(Predicate<SeriesParts> other) {
      return new Environment(
          cache, selections, corruption, gapWarnings, ownership, copies, Optional.of(other));
    }
  }

  /** Reports why results for {@code [startUnixNanos, endUnixNanos)} may be incomplete. */
  @FunctionalInterface
  public interface GapWarnings {
    List<String> in(long startUnixNanos, long endUnixNanos);
  }

  private final ServiceScope scope;
  private final IdentityHashMap<SeriesIndex, SeriesIndex> maskedIndexes = new IdentityHashMap<>(2);
  private final long startUnixNanos;
  private final long endUnixNanos;
  private final SearchBudget budget;
  private final Environment environment;
  private final List<BlockReader> held = new ArrayList<>();
  private final List<PointBuffer> heldBuffers = new ArrayList<>();
  private final List<PointScan> scans = new ArrayList<>();
  private final List<ReadSource> sources = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  /** Evicted blocks that could not be fetched. No thread of this read retries them. */
  private Set<BlockReader> unreachable = ConcurrentHashMap.newKeySet();

  private boolean withLists = true;
  private boolean withPoints = true;

  /** Memory of the block indexes that this read holds. */
  private long indexBytes;

  /** The index memory that exceeds the index cache and therefore counts as query memory. */
  private final Reservation uncachedIndexes;

  /** Records which metrics are read; null for a survey. */
  private @Nullable ReadMetricNames reads;

  /** The metric parts that are already recorded. */
  private final Set<byte[]> recordedMetrics = Collections.newSetFromMap(new IdentityHashMap<>(4));

  /** Null if the read includes all of the store's series. */
  private final @Nullable IncludedSeries included;

  /** Holds the numbers of one row while they are summarized. */
  private final NumberBuffer summarized = new NumberBuffer(Double.NaN, TimeWindows.ALL);

  private int unchargedNumbers;
  private int failures;

  private int blocksSearched;
  private long pointsRead;

  private ReadSession(
      ServiceScope scope,
      long startUnixNanos,
      long endUnixNanos,
      SearchBudget budget,
      Environment environment) {
    this.scope = scope;
    this.startUnixNanos = startUnixNanos;
    this.endUnixNanos = endUnixNanos;
    this.budget = budget;
    this.environment = environment;
    uncachedIndexes = new Reservation(budget);
    SeriesOwnership ownership = environment.ownership();
    included = ownership.equals(SeriesOwnership.ALL) ? null : new IncludedSeries(ownership);
  }

  /** Begins a read of the tenant's current data. */
  public static ReadSession open(
      Optional<Tenant> tenant,
      ServiceScope scope,
      long startUnixNanos,
      long endUnixNanos,
      SearchBudget budget,
      Environment environment) {
    return new ReadSession(scope, startUnixNanos, endUnixNanos, budget, environment).open(tenant);
  }

  /** Begins a read of series and their time ranges only. It does not open increments. */
  public static ReadSession openWithoutPoints(
      Optional<Tenant> tenant,
      ServiceScope scope,
      long startUnixNanos,
      long endUnixNanos,
      SearchBudget budget,
      Environment environment) {
    ReadSession session = new ReadSession(scope, startUnixNanos, endUnixNanos, budget, environment);
    session.withPoints = false;
    return session.open(tenant);
  }

  private ReadSession open(Optional<Tenant> tenant) {
    warnings.addAll(environment.gapWarnings().in(startUnixNanos, endUnixNanos));
    try {
      tenant.ifPresent(known -> begin(hold(known)));
      environment.copies().ifPresent(this::begin);
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Acquires references to all blocks and buffers that may have points in the range. */
  private TenantView hold(Tenant tenant) {
    while (true) {
      TenantView view = tenant.view();
      boolean isHeld =
          view.blocks()
                  .filter(block -> block.entry().overlaps(startUnixNanos, endUnixNanos))
                  .allMatch(this::hold)
              && view.generations().stream().flatMap(GenerationView::buffers).allMatch(this::hold);
      if (isHeld) {
        return view;
      }
      // A block or buffer was released concurrently. Retry with the newer view.
      release();
    }
  }

  private boolean hold(OpenBlock block) {
    boolean isHeld = block.reader().retain();
    if (isHeld) {
      held.add(block.reader());
    }
    return isHeld;
  }

  private boolean hold(PointBuffer buffer) {
    boolean isHeld = buffer.retain();
    if (isHeld) {
      heldBuffers.add(buffer);
    }
    return isHeld;
  }

  private void begin(TenantView view) {
    blocksSearched = held.size() + view.generations().size();
    view.corrupt().stream()
        .filter(entry -> entry.overlaps(startUnixNanos, endUnixNanos))
        .forEach(entry -> warnings.add("corrupt block quarantined: " + entry.fileName()));
    for (OpenBlock block : view.sealed()) {
      if (block.entry().overlaps(startUnixNanos, endUnixNanos) && hasTimeFor(block)) {
        budget.partition();
        openScan(block.reader())
            .map(scan -> new SealedSource(this, scan))
            .map(source -> ReadSourceWithoutDeleted.of(source, view.deletionsOf(block)))
            .ifPresent(sources::add);
      }
    }
    for (GenerationView generation : view.generations()) {
      List<GenerationReadSource.Increment> increments = new ArrayList<>();
      for (OpenBlock block : generation.increments()) {
        if (withPoints && held.contains(block.reader())) {
          DeletedPoints deleted =
              new BlockSeries(block, Optional.of(generation.generation()))
                  .deletedBy(view.deletionsOf(block));
          openScan(block.reader())
              .map(scan -> new GenerationReadSource.Increment(scan, deleted))
              .ifPresent(increments::add);
        }
      }
      budget.partition();
      sources.add(GenerationReadSource.of(this, generation, increments));
    }
  }

  /** Copies come last, so that shares are added after the store's duplicates are resolved. */
  private void begin(SeriesCopies copies) {
    warnings.addAll(copies.warnings());
    if (copies.seriesCount() > 0) {
      sources.add(new CopiedSource(this, copies));
    }
  }

  ServiceScope scope() {
    return scope;
  }

  /** An index of the store as this read may see it. Other shards mask their own copies. */
  SeriesIndex masked(SeriesIndex index) {
    return scope.isAll()
        ? index
        : maskedIndexes.computeIfAbsent(index, _ -> new MaskedIndex(index, scope));
  }

  /** Whether the read includes a series of the store. */
  boolean includes(SeriesIndex index, int series) {
    Optional<Predicate<SeriesParts>> condition = environment.condition();
    return (included == null || included.includes(index, series))
        && (condition.isEmpty() || condition.get().test(index.parts(series)));
  }

  /** Fetching the indexes of many evicted blocks may exceed the read's time limit. */
  private boolean hasTimeFor(OpenBlock block) {
    try {
      if (block.isEvicted()) {
        budget.checkTime();
      }
      return true;
    } catch (SearchBudgetExceededException e) {
      warn(String.valueOf(e.getMessage()));
      return false;
    }
  }

  /** Opens a block that this session references, directly or through a buffer. */
  Optional<PointScan> openScan(BlockReader block) {
    try {
      PointScan scan = add(new PointScan(block));
      environment.cache().used(block);
      indexBytes += scan.index().sizeBytes();
      uncachedIndexes.growTo(indexBytes - environment.cache().limitBytes());
      return Optional.of(scan);
    } catch (CorruptFileException e) {
      corrupt(e);
      return Optional.empty();
    }
  }

  /** Enables recording of the metrics whose points are read. */
  public ReadSession recordingReads(ReadMetricNames used) {
    reads = used;
    return this;
  }

  /** Records a metric as used, whether or not its points are read. */
  void note(String metricName) {
    if (reads != null) {
      reads.add(metricName);
    }
  }

  private void note(SelectedSeries series) {
    if (reads != null && recordedMetrics.add(series.parts().metric())) {
      reads.add(series.parts().metricMessage().name());
    }
  }

  public long startUnixNanos() {
    return startUnixNanos;
  }

  public long endUnixNanos() {
    return endUnixNanos;
  }

  /** Visits the sources, oldest first, until the budget runs out. */
  public void forEachSource(Consumer<ReadSource> visitor) {
    for (ReadSource source : sources) {
      try {
        visitor.accept(source);
      } catch (CorruptFileException e) {
        corrupt(e);
      }
      budget.checkTime();
    }
  }

  /** Flags the result as incomplete. */
  void warn(String reason) {
    failures++;
    warnings.add(reason);
  }

  private void corrupt(CorruptFileException e) {
    warn(String.valueOf(e.getMessage()));
    environment.corruption().accept(e);
  }

  /** How often a part of the read was skipped or cut short. */
  int failures() {
    return failures;
  }

  List<ReadSource> sources() {
    return sources;
  }

  <T> SeriesView.InRange<T> view(SeriesView<T> view) {
    return environment.selections().view(view, this);
  }

  void reserveSeries(int count) {
    budget.reserve(SERIES_BYTES * count);
  }

  /**
   * The sorted series that match and that the sources' keys cover; empty if the budget runs out.
   */
  List<SelectedSeries> selectCovered(Filter filter, List<IndexKey> keys) {
    List<SelectedSeries> inOrder = new ArrayList<>();
    untilBudgetEnds(() -> {
      Map<SeriesId, SelectedSeries> selected = new LinkedHashMap<>();
      for (int i = 0; i < sources.size(); i++) {
        addCovered(filter, i, keys.get(i), selected);
        budget.checkTime();
      }
      inOrder.addAll(selected.values());
    });
    inOrder.sort(SelectedSeries.ORDER);
    return inOrder;
  }

  private void addCovered(
      Filter filter, int number, IndexKey key, Map<SeriesId, SelectedSeries> selected) {
    ReadSource source = sources.get(number);
    source.withIndex(index ->
        SeriesFilter.of(filter, index)
            .forEach(series -> {
              if (key.covers(source, series)) {
                add(selected, number, index, series);
              }
            }));
  }

  /** The distinct matching series, in source order. */
  public Collection<SelectedSeries> select(Filter filter) {
    return select(filter, (_, _) -> true);
  }

  /** See {@link SeriesScan#sample}. */
  Collection<SelectedSeries> sample(Filter filter, ToDoubleFunction<String> ratioOfMetric) {
    ByMetricName<Double> ratios = new ByMetricName<>(ratioOfMetric::applyAsDouble);
    return select(
        filter,
        (index, series) ->
            (DistinctSeries.hash(index, series) >>> 11) * 0x1p-53 < ratios.of(index, series));
  }

  @FunctionalInterface
  private interface SeriesPredicate {
    boolean test(SeriesIndex index, int series);
  }

  private Collection<SelectedSeries> select(Filter filter, SeriesPredicate isWanted) {
    Map<SeriesId, SelectedSeries> selected = new LinkedHashMap<>();
    for (int i = 0; i < sources.size(); i++) {
      int number = i;
      sources
          .get(i)
          .forEachSeries(
              filter,
              (index, series) -> {
                if (isWanted.test(index, series)) {
                  add(selected, number, index, series);
                }
              });
      budget.checkTime();
    }
    return selected.values();
  }

  /** Visits the parts of the matching series, once per source that contains them. */
  void forEachParts(Filter filter, Consumer<SeriesParts> visitor) {
    forEachSource(source -> {
      List<SeriesParts> parts = new ArrayList<>();
      source.forEachSeries(
          filter,
          (index, series) -> {
            budget.reserve(PARTS_BYTES);
            parts.add(index.parts(series));
          });
      parts.forEach(visitor);
    });
  }

  /** Visits the distinct origins (metric, resource, scope) of the matching series, per source. */
  void forEachOrigin(Filter filter, Consumer<SeriesParts> visitor) {
    forEachSource(source -> {
      Map<SeriesOrigin, SeriesParts> origins = new LinkedHashMap<>();
      source.withIndex(index -> {
        SeriesOrigin[] previous = {SeriesOrigin.NONE};
        SeriesFilter.of(filter, index)
            .forEach(series -> {
              SeriesOrigin origin = SeriesOrigin.of(index, series);
              if (!origin.equals(previous[0]) && source.isInRange(series)) {
                previous[0] = origin;
                origins.computeIfAbsent(origin, absent -> origin.parts(index));
              }
            });
      });
      budget.reserve(PARTS_BYTES * origins.size());
      origins.values().forEach(visitor);
    });
  }

  /** The number of series that match. */
  int count(Filter filter) {
    DistinctSeries distinct = new DistinctSeries(budget);
    forEachSource(source -> source.forEachSeries(filter, distinct::add));
    return distinct.count();
  }

  /** The number of series that match, by the name of their metric. */
  public Map<String, Long> countByMetric(Filter filter) {
    Map<String, long[]> counts = new HashMap<>();
    ByMetricName<long[]> ofSeries =
        new ByMetricName<>(name -> counts.computeIfAbsent(name, _ -> new long[1]));
    DistinctSeries distinct = new DistinctSeries(budget);
    forEachSource(source ->
        source.forEachSeries(
            filter,
            (index, series) -> {
              if (sources.size() == 1 || distinct.add(index, series)) {
                ofSeries.of(index, series)[0]++;
              }
            }));
    distinct.release();
    return Map.copyOf(Maps.transformValues(counts, count -> count[0]));
  }

  /** Selects the series for each resource filter in one pass, and returns them in filter order. */
  public List<Collection<SelectedSeries>> selectOfResources(List<Filter> resources) {
    List<Map<SeriesId, SelectedSeries>> selected = new ArrayList<>();
    resources.forEach(resource -> selected.add(new LinkedHashMap<>()));
    for (int i = 0; i < sources.size(); i++) {
      int number = i;
      ReadSource source = sources.get(i);
      source.withIndex(index -> {
        ResourceFilters tests = new ResourceFilters(resources, index);
        tests.forEach(series -> {
          if (source.isInRange(series)) {
            for (int resource : tests.matching(series)) {
              add(selected.get(resource), number, index, series);
            }
          }
        });
      });
      budget.checkTime();
    }
    return selected.stream().map(Map::values).toList();
  }

  private void add(
      Map<SeriesId, SelectedSeries> selected, int source, SeriesIndex index, int series) {
    SeriesId id = SelectedSeries.id(index, series);
    SelectedSeries known = selected.get(id);
    if (known == null) {
      budget.reserve(SERIES_BYTES);
      known = SelectedSeries.of(id, sources.get(source), index, series);
      selected.put(id, known);
    }
    known.add(source, series);
    if (sources.get(source).isShare(series)) {
      known.markShared();
    }
  }

  /** The time of the oldest point of a series in one source. */
  long firstTime(SelectedSeries.Place location) {
    return sources.get(location.source()).firstTime(location.series());
  }

  /** The time of the newest point of a series in one source. */
  public long lastTime(SelectedSeries.Place location) {
    return sources.get(location.source()).lastTime(location.series());
  }

  /** The points of a series in the range, in time order; possibly empty. */
  public SeriesPoints read(SelectedSeries series, boolean withExemplars) {
    List<SeriesPoints> pieces = new ArrayList<>();
    read(series, withExemplars, pieces::add);
    return SeriesPoints.join(series.shape(), pieces);
  }

  /**
   * Passes a series' points in the range to the sink in stored runs, each in time order. For equal
   * timestamps, the last point wins.
   */
  void read(SelectedSeries series, boolean withExemplars, Consumer<SeriesPoints> sink) {
    budget.checkTime();
    note(series);
    List<SeriesPoints> shares = new ArrayList<>();
    for (SelectedSeries.Place location : series.places()) {
      sources
          .get(location.source())
          .read(location.series(), withExemplars, series.isAdded() ? shares::add : sink);
    }
    if (!shares.isEmpty()) {
      SeriesPoints sums = SeriesPoints.join(series.shape(), shares);
      sink.accept(series.hasShares() ? SpanShares.withSlowestExemplars(sums) : sums);
    }
  }

  /** Appends a number series' points in the range to a buffer, in storage order. */
  void readNumbers(SelectedSeries series, NumberBuffer into) {
    if (series.isAdded()) {
      read(series, false, into::add);
      return;
    }
    note(series);
    for (int position = 0; position < series.placeCount(); position++) {
      sources.get(series.sourceAt(position)).readNumbers(series.numberAt(position), into);
    }
    if (unchargedNumbers >= UNCHARGED_NUMBERS_MAX) {
      chargeNumbers();
    }
  }

  /** Appends the numbers of a block's row that are in the range to a buffer. */
  void readNumbers(PointScan scan, int row, NumberBuffer into) {
    if (scan.index().overlaps(row, startUnixNanos, endUnixNanos)) {
      int before = into.size();
      readPages(scan, () -> scan.readNumbers(row, startUnixNanos, endUnixNanos, into));
      unchargedNumbers += into.size() - before;
    }
  }

  /** Appends the numbers that are in the range to a buffer. */
  void addInRange(SeriesPoints points, NumberBuffer into) {
    int from = points.indexOf(startUnixNanos);
    int to = points.indexOf(endUnixNanos);
    into.add(points, from, to);
    unchargedNumbers += to - from;
  }

  /** Charges the budget for the numbers appended to buffers since the last charge. */
  void chargeNumbers() {
    int count = unchargedNumbers;
    unchargedNumbers = 0;
    charge(count, NUMBER_BYTES * count);
  }

  private void charge(int points, long bytes) {
    budget.decoding(bytes);
    budget.reading(points);
    budget.rowsMatched(points);
    pointsRead += points;
  }

  /** Summaries of a series' numbers in the range, oldest first. */
  List<PointSummary> summaries(SelectedSeries series, SummaryRequest request) {
    budget.checkTime();
    note(series);
    List<PointSummary> found = new ArrayList<>();
    for (SelectedSeries.Place location : series.places()) {
      sources.get(location.source()).summaries(location.series(), request, found::add);
    }
    chargeNumbers();
    found.sort(Comparator.comparingLong(PointSummary::firstTimeUnixNanos));
    // Points that were resent late are in two sources. Only the points can resolve duplicates.
    return areDisjoint(found)
        ? found
        : PointSummary.between(read(series, false), request.cutsUnixNanos());
  }

  private static boolean areDisjoint(List<PointSummary> inOrder) {
    for (int i = 1; i < inOrder.size(); i++) {
      if (inOrder.get(i).firstTimeUnixNanos() <= inOrder.get(i - 1).lastTimeUnixNanos()) {
        return false;
      }
    }
    return true;
  }

  /** Passes a series' timestamps to the sink, possibly including some outside the range. */
  void times(SelectedSeries series, Consumer<long[]> sink) {
    budget.checkTime();
    note(series);
    for (SelectedSeries.Place location : series.places()) {
      sources.get(location.source()).times(location.series(), sink);
    }
  }

  /** Passes the points of a block's row in the range to the sink, if there are any. */
  void read(
      PointScan scan,
      int row,
      PointShape shape,
      boolean withExemplars,
      Consumer<SeriesPoints> sink) {
    if (scan.index().overlaps(row, startUnixNanos, endUnixNanos)) {
      readPages(
          scan,
          () -> emit(scan.read(row, shape, withExemplars, startUnixNanos, endUnixNanos), sink));
    }
  }

  /** Summarizes the numbers of a block's row in a subrange. */
  void summarize(
      PointScan scan,
      int row,
      long subrangeStartUnixNanos,
      long subrangeEndUnixNanos,
      long[] cutsUnixNanos,
      Consumer<PointSummary> sink) {
    long from = Math.max(subrangeStartUnixNanos, startUnixNanos);
    long to = Math.min(subrangeEndUnixNanos, endUnixNanos);
    if (from >= to || !scan.index().overlaps(row, from, to)) {
      return;
    }
    readPages(
        scan,
        () -> {
          summarized.clear();
          if (scan.readPlainNumbers(row, from, to, summarized)) {
            unchargedNumbers += summarized.size();
            summarized.summarize(cutsUnixNanos, sink);
          } else {
            emit(
                scan.read(row, PointShape.NUMBER, false, from, to),
                points -> PointSummary.between(points, cutsUnixNanos).forEach(sink));
          }
        });
  }

  private void emit(SeriesPoints points, Consumer<SeriesPoints> sink) {
    charge(points.size(), points.sizeBytes());
    if (points.size() > 0) {
      sink.accept(points);
    }
  }

  /** A block's stored summaries of a row; empty if it has none. */
  List<PointSummary> summaries(PointScan scan, int row) {
    List<PointSummary> found = new ArrayList<>();
    readPages(scan, () -> found.addAll(scan.summaries(row)));
    return found;
  }

  /** Passes the timestamps of a block's row to the sink. */
  void times(PointScan scan, int row, Consumer<long[]> sink) {
    readPages(scan, () -> sink.accept(scan.times(row)));
  }

  /** Runs a read of a block and counts its pages. Corrupt data is skipped. */
  private void readPages(PointScan scan, Runnable reading) {
    if (scan.block().remote().isPresent() && unreachable.contains(scan.block())) {
      return;
    }
    long pages = scan.pagesRead();
    try {
      reading.run();
    } catch (CorruptFileException e) {
      corrupt(e);
      if (RemoteReadException.isCauseOf(e)) {
        unreachable.add(scan.block());
      }
    }
    if (scan.pagesRead() > pages) {
      budget.pageDecoded();
    }
  }

  /** Passes the points in the range to the sink, if there are any. */
  void showInRange(SeriesPoints points, Consumer<SeriesPoints> sink) {
    int from = points.indexOf(startUnixNanos);
    int to = points.indexOf(endUnixNanos);
    if (from < to) {
      emit(points.slice(from, to), sink);
    }
  }

  boolean isInRange(PointSummary summary) {
    return summary.firstTimeUnixNanos() >= startUnixNanos
        && summary.lastTimeUnixNanos() < endUnixNanos;
  }

  /**
   * Forks the read for another thread. The fork must finish and be passed to {@link #join} before
   * this session is closed.
   *
   * @param withLists whether the lists of points are needed
   */
  ReadSession fork(boolean withLists) {
    ReadSession other = new ReadSession(scope, startUnixNanos, endUnixNanos, budget, environment);
    other.withLists = withLists;
    other.reads = reads;
    other.unreachable = unreachable;
    sources.forEach(source -> other.sources.add(source.fork(other)));
    other.scans.forEach(scan -> scan.shareCacheAmong(other.scans.size()));
    return other;
  }

  PointScan add(PointScan scan) {
    if (!withLists) {
      scan.skipLists();
    }
    scans.add(scan);
    return scan;
  }

  /** Merges a fork's statistics and warnings into this session. */
  void join(ReadSession other) {
    warnings.addAll(other.warnings);
    scans.addAll(other.scans);
    pointsRead += other.pointsRead;
  }

  /** Runs part of the read. If the budget runs out, the partial result is kept and flagged. */
  public void untilBudgetEnds(Runnable part) {
    try {
      part.run();
    } catch (SearchBudgetExceededException e) {
      warn(String.valueOf(e.getMessage()));
    } catch (CorruptFileException e) {
      corrupt(e);
    }
  }

  public ReadStatistics statistics() {
    long pages = 0;
    long bytes = 0;
    for (PointScan scan : scans) {
      pages += scan.pagesRead();
      bytes += scan.bytesRead();
    }
    return new ReadStatistics(
        warnings.isEmpty(),
        List.copyOf(warnings),
        blocksSearched,
        pointsRead,
        pages,
        bytes,
        budget.statistics().nanos());
  }

  private void release() {
    held.forEach(BlockReader::release);
    held.clear();
    heldBuffers.forEach(PointBuffer::release);
    heldBuffers.clear();
  }

  @Override
  public void close() {
    uncachedIndexes.release();
    release();
  }
}
