package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.copy.SeriesCopyBatch;
import io.heliograph.metricstore.head.LimitEffect;
import io.heliograph.metricstore.head.Omissions;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a tenant's metrics in a time range. Series are selected from the indexes and then
 * read one by one, possibly on several threads. Confined to the thread that opened it, except for
 * its {@link Reader}s. Close the readers before the scan.
 */
public final class SeriesScan implements AutoCloseable {

  private final ReadSession session;
  private final SearchBudget memory;
  private final List<LimitEffect> limits;
  private final boolean lacksHeldSamples;

  /**
   * @param limits the effects of series limits in the session's range
   * @param lacksHeldSamples whether a receiver has dropped samples in that range, of any metric
   */
  public SeriesScan(ReadSession session, List<LimitEffect> limits, boolean lacksHeldSamples) {
    this.lacksHeldSamples = lacksHeldSamples;
    this.session = session;
    this.memory = session.budget().branch();
    this.limits = limits;
  }

  /** Adds warnings if series limits or lost samples may affect the wanted metrics in the range. */
  public void warnOfLimits(Predicate<Metric> isWanted) {
    if (lacksHeldSamples) {
      session.warn(Omissions.HELD_SAMPLES_WARNING);
    }
    LimitEffect.warnings(
            limits.stream()
                .filter(one -> one.metric().map(isWanted::test).orElse(true))
                // The metric may be that of a hidden service.
                .map(one ->
                    session.scope().isAll()
                        ? one
                        : new LimitEffect(Optional.empty(), one.isOverflow()))
                .toList())
        .forEach(session::warn);
  }

  /** Adds warnings if series limits have affected metrics that the filter may match. */
  public void warnOfLimits(Filter filter) {
    warnOfLimits(metric -> SeriesFilter.mayMatch(filter, metric.name()));
  }

  /** The metrics that have series in the blocks and heads that overlap the range. */
  public List<Metric> metrics() {
    Map<byte[], Metric> metrics = new TreeMap<>(Arrays::compareUnsigned);
    session.untilBudgetEnds(() ->
        session.forEachSource(source -> source.withIndex(index -> addMetrics(index, metrics))));
    return List.copyOf(metrics.values());
  }

  private static void addMetrics(SeriesIndex index, Map<byte[], Metric> metrics) {
    for (int ordinal = 0; ordinal < index.partCount(PartKind.METRIC); ordinal++) {
      if (index.hasPart(PartKind.METRIC, ordinal)) {
        metrics.computeIfAbsent(index.part(PartKind.METRIC, ordinal), SeriesParts::metric);
      }
    }
  }

  /** The metrics whose series may have points in the range. */
  public List<Metric> metricsInRange() {
    return partsInRange(PartKind.METRIC, SeriesParts::metric);
  }

  /** The names of the metrics whose series have exemplars in or near the range. */
  public Set<String> metricsWithExemplars() {
    return ExemplarMetrics.of(session);
  }

  /** OTLP bytes of the resources of series that may have points in the range. */
  public List<OtlpBytes> resourcesInRange() {
    return partsInRange(PartKind.RESOURCE, SeriesParts::resource);
  }

  private <T> List<T> partsInRange(PartKind kind, Function<byte[], T> decoder) {
    Map<byte[], T> parts = new TreeMap<>(Arrays::compareUnsigned);
    session.untilBudgetEnds(() ->
        session.forEachSource(source ->
            source.withIndex(index ->
                ordinalsInRange(source, index, kind).stream()
                    .forEach(
                        ordinal -> parts.computeIfAbsent(index.part(kind, ordinal), decoder)))));
    return List.copyOf(parts.values());
  }

  private static BitSet ordinalsInRange(ReadSource source, SeriesIndex index, PartKind kind) {
    BitSet ordinals = new BitSet(index.partCount(kind));
    for (int part = 0; part < index.partCount(kind); part++) {
      ordinals.set(part, index.anySeries(kind, part, source::isInRange));
    }
    return ordinals;
  }

  /**
   * Selects the matching series that may have points in the range. They are sorted by metric,
   * resource, scope and attributes, which is the fastest order to read them in.
   *
   * @param filter the series filter, as in {@link SeriesQuery}
   * @throws IllegalArgumentException if the filter has an invalid regular expression
   */
  public List<SelectedSeries> select(Filter filter) {
    return select(SeriesSelector.of(filter));
  }

  /** As {@link #select(Filter)}. The selection is empty if the budget runs out. */
  public Selection select(SeriesSelector selector) {
    Selection[] selected = {Selection.EMPTY};
    session.untilBudgetEnds(() -> selected[0] = SelectedRows.of(session, selector).toSelection());
    return selected[0];
  }

  /**
   * Selects series, and returns a value that follows from their identities alone. The value is
   * cached for reads that select the same rows. It counts against the budget until the scan ends.
   *
   * @param key equal only for derivations that compute the same value from a selection
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
   */
  public <T> T select(
      SeriesSelector selector, Object key, SelectionCache.Derivation<T> derivation) {
    return session
        .selections()
        .get(session, SelectedRows.of(session, selector), key, derivation, memory);
  }

  /**
   * Returns a value that follows from a cached one of {@code select}, and caches it likewise.
   *
   * @param key equal only for derivations that compute the same value from {@code origin}
   * @param derivation charges {@link #memory} with the size of the value and of its key
   */
  public <T> T refine(Object origin, Object key, Supplier<T> derivation) {
    return session.selections().refine(session, origin, key, derivation, memory);
  }

  /**
   * Derives a value from the matching rows of each source that has any, and visits it. The values
   * are cached as in {@link #select(SeriesSelector, Object, SelectionCache.Derivation)}, but no
   * series is copied from its index. If the budget runs out, the scan gets a warning.
   */
  public <T> void forEachDerived(
      SeriesSelector selector,
      Object key,
      SelectionCache.RowDerivation<T> derivation,
      Consumer<T> visitor) {
    forEachSource(source -> {
      try (SearchBudget held = memory.branch()) {
        int[] rows = SelectedRows.find(session, source, selector, held);
        if (rows.length > 0) {
          visitor.accept(session.selections().get(source, rows, key, derivation, held));
        }
      }
    });
  }

  /** Visits the sources, oldest first. If the budget runs out, the scan gets a warning. */
  public void forEachSource(Consumer<ReadSource> visitor) {
    session.untilBudgetEnds(() -> session.forEachSource(visitor));
  }

  public SearchBudget budget() {
    return session.budget();
  }

  /** A branch of the budget whose memory is released when the scan is closed. */
  public SearchBudget memory() {
    return memory;
  }

  /**
   * As {@link #select}, but returns a sample of each metric's series. A hash of its identity
   * decides whether a series is included, so all ranges and servers sample the same series.
   *
   * @param ratioOfMetric returns the sampling ratio for the name of a metric, 0 to 1
   */
  public List<SelectedSeries> sample(Filter filter, ToDoubleFunction<String> ratioOfMetric) {
    ByPart<Double> ratios = ByPart.ofMetricName(ratioOfMetric::applyAsDouble);
    return select((index, _, visitor) ->
        SeriesFilter.of(filter, index)
            .forEach(series -> {
              if ((DistinctSeries.hash(index, series) >>> 11) * 0x1p-53
                  < ratios.of(index, series)) {
                visitor.accept(series);
              }
            }));
  }

  /** As {@link #select}, for each of several filters that apply only to resources. */
  public List<List<SelectedSeries>> selectOfResources(List<Filter> resources) {
    List<List<SelectedSeries>> selected =
        new ArrayList<>(Collections.nCopies(resources.size(), List.of()));
    session.untilBudgetEnds(
        () -> Collections.copy(selected, SelectedRows.ofResources(session, resources)));
    return selected;
  }

  /** Copies series of this scan for another shard. */
  public SeriesCopier copier(Consumer<SeriesCopyBatch> sink) {
    return new SeriesCopier(session, memory, sink);
  }

  /**
   * The number of series that {@link #select} would return, or fewer if the budget runs out.
   *
   * @throws IllegalArgumentException if the filter has an invalid regular expression
   */
  public int count(Filter filter) {
    return count(SeriesSelector.of(filter));
  }

  /**
   * The largest number of matching series in any source, even outside the range. Unlike {@link
   * #count}, it visits no series if the matches are cached.
   */
  public int estimate(SeriesSelector selector) {
    int[] count = {0};
    forEachSource(source -> {
      try (SearchBudget rows = memory.branch()) {
        count[0] =
            Math.max(count[0], SelectedRows.findAtAnyTime(session, source, selector, rows).size());
      }
    });
    return count[0];
  }

  /** As {@link #count(Filter)}. */
  public int count(SeriesSelector selector) {
    int[] count = {0};
    session.untilBudgetEnds(() -> count[0] = IndexScans.count(session, selector));
    return count[0];
  }

  /**
   * Visits the origins of the series that {@link #select} would return: each combination of metric,
   * resource and scope, without attributes and in no particular order. An origin that is in several
   * blocks is visited several times.
   *
   * @throws IllegalArgumentException if the filter has an invalid regular expression
   */
  public void forEachOrigin(SeriesSelector selector, Consumer<SeriesParts> visitor) {
    session.untilBudgetEnds(() -> IndexScans.forEachOrigin(session, selector, visitor));
  }

  /**
   * Records metrics as read even if none of their series is: a rule that waits for a series to
   * appear also needs the metric. A record lasts until a restart, so a repeated search is skipped.
   * Do not call this in a survey, which records nothing.
   *
   * @param key equal only for searches that find the same names, whatever the caller's scope
   */
  public void noteRead(Object key, Function<SeriesIndex, List<String>> search) {
    MatchCache cache = session.selections().matches();
    forEachSource(source ->
        source.withIndex(index ->
            cache.searchNames(
                source, index, key, () -> search.apply(index).forEach(session::note))));
  }

  /** Runs part of the scan. If the budget runs out, the scan gets a warning instead of failing. */
  public void untilBudgetEnds(Runnable part) {
    session.untilBudgetEnds(part);
  }

  /**
   * Makes later selections, readers and copiers return span metrics that do not depend on the time
   * of the read. Points are as they were when their steps closed, and further series have steadily
   * late spans in the step of their arrival, and the sums of sampling weights. No other read sees
   * those series.
   */
  public void readForDetection() {
    session.readForDetection();
  }

  /** Opens a reader for the calling thread. */
  public Reader reader() {
    return new Reader(session.fork(true));
  }

  /** Opens a reader that may omit the buckets of histograms and the quantiles of summaries. */
  public Reader totalsReader() {
    return new Reader(session.fork(false));
  }

  /** The cost of the closed readers, and any data that was missing. */
  public ReadStatistics statistics() {
    synchronized (session) {
      return session.statistics();
    }
  }

  @Override
  public void close() {
    memory.close();
    session.close();
  }

  /** Reads selected series. Confined to one thread. */
  public final class Reader implements AutoCloseable {

    private final ReadSession forkedSession;

    private @Nullable EarlierExports exports;

    private Reader(ReadSession forkedSession) {
      this.forkedSession = forkedSession;
    }

    /**
     * Whether a source's oldest point of the series is in a range, which may precede the scan's.
     * Reads only the indexes.
     */
    public boolean beginsIn(SelectedSeries series, TimeRange range) {
      return forkedSession.points().beginsIn(series, range);
    }

    /**
     * The time of the export that the process of a counter sent before one of its points, whether
     * or not that export had the counter.
     *
     * @param unixNanos the time of the point, which may be rounded down to milliseconds
     * @param startUnixNanos its start time; 0 if unknown
     * @return 0 if the scan's range has no such export
     */
    public long exportBefore(SelectedSeries series, long unixNanos, long startUnixNanos) {
      try {
        return exports().before(series, unixNanos, startUnixNanos);
      } catch (CorruptFileException e) {
        forkedSession.warnings().corrupt(e);
        return EarlierExports.NONE;
      }
    }

    /** A condition of {@link #exportBefore} that reads only the indexes. */
    public boolean mayFollowExport(SelectedSeries series, long unixNanos) {
      try {
        return exports().mayFollowExport(series, unixNanos);
      } catch (CorruptFileException e) {
        forkedSession.warnings().corrupt(e);
        return false;
      }
    }

    private EarlierExports exports() {
      if (exports == null) {
        exports = new EarlierExports(forkedSession, memory);
      }
      return exports;
    }

    /**
     * Passes a series' points in the range to the sink in runs, each in time order. For equal
     * timestamps, the last point wins.
     *
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
     */
    public void read(SelectedSeries series, Consumer<SeriesPoints> sink) {
      forkedSession.points().read(series, false, sink);
    }

    /** Reads a series' points in the range with their exemplars, in time order. */
    public SeriesPoints readWhole(SelectedSeries series) {
      return forkedSession.points().read(series, true);
    }

    /**
     * Reads a series of numbers into a buffer, which is much faster than reading its points. The
     * budget is charged with a delay: see {@link #chargeBudget}.
     *
     * @return false if the series is not regular, and has to be read as points
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
     */
    public boolean readNumbers(SelectedSeries series, NumberBuffer into) {
      into.clear();
      forkedSession.points().readNumbers(series, into);
      return into.finish();
    }

    /**
     * Charges the budget for all numbers read so far. Call this before using results computed from
     * them.
     *
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
     */
    public void chargeBudget() {
      forkedSession.rows().chargeNumbers();
    }

    /**
     * Summarizes the points of a number series, oldest first. The store has summaries of whole
     * hours, and reads points only for hours that contain a cut.
     *
     * @param request its cuts must include the start and end of the scan's range
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
     */
    public List<PointSummary> summaries(SelectedSeries series, SummaryRequest request) {
      return forkedSession.points().summaries(series, request);
    }

    /**
     * Passes a series' sorted timestamps, in Unix nanoseconds, to the sink, possibly including some
     * outside the range. Series that are exported together usually share the array.
     *
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
     */
    public void times(SelectedSeries series, Consumer<long[]> sink) {
      forkedSession.points().times(series, sink);
    }

    @Override
    public void close() {
      synchronized (session) {
        session.rows().join(forkedSession.rows());
      }
      forkedSession.close();
    }
  }
}
