package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A tenant's metrics in a range of time as they were when the scan began: series are selected from
 * indexes, and then read one by one, by several threads if there are many. Confined to the thread
 * that began it, but for its {@link Reader}s. To be closed when all of those are.
 */
public final class SeriesScan implements AutoCloseable {

  private final ReadSession session;

  public SeriesScan(ReadSession session) {
    this.session = session;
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

  /** The metrics of series that may have points in the range: fewer, but each series is asked. */
  public List<Metric> metricsInRange() {
    return partsInRange(PartKind.METRIC, SeriesParts::metric);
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
    source.forEachSeries(Filter.ALL, index, series -> ordinals.set(index.ordinal(kind, series)));
    return ordinals;
  }

  /**
   * The series that match and may have points in the range, by metric, resource, scope and
   * attributes, in which order they are read fastest.
   *
   * @param filter as in {@link SeriesQuery}
   * @throws IllegalArgumentException if a regular expression of the filter is wrong
   */
  public List<SelectedSeries> select(Filter filter) {
    List<SelectedSeries> selected = new ArrayList<>();
    session.untilBudgetEnds(() -> selected.addAll(session.select(filter)));
    selected.sort(SelectedSeries.ORDER);
    return selected;
  }

  /**
   * A view of the scan's series. It is built only if no earlier scan of the same blocks has left a
   * valid one in the cache.
   *
   * @throws IllegalArgumentException if a regular expression of the view's filter is wrong
   */
  public <T> SeriesView.InRange<T> view(SeriesView<T> view) {
    return session.view(view);
  }

  /**
   * * How many series {@link #select} would give, or fewer if the budget ends.
   *
   * @throws IllegalArgumentException if a regular expression of the filter is wrong
   */
  public int count(Filter filter) {
    int[] count = {0};
    session.untilBudgetEnds(() -> count[0] = session.count(filter));
    return count[0];
  }

  /**
   * Shows what {@link #select} would give, without a series' identity and in no order: one that is
   * in several blocks comes several times.
   *
   * @throws IllegalArgumentException if a regular expression of the filter is wrong
   */
  public void forEachParts(Filter filter, Consumer<SeriesParts> visitor) {
    session.untilBudgetEnds(() -> session.forEachParts(filter, visitor));
  }

  /**
   * Shows which resources and scopes the series that {@link #select} would give are from: each of
   * them with each of its metrics, without attributes and in no order. An origin that is in several
   * blocks comes several times.
   *
   * @throws IllegalArgumentException if a regular expression of the filter is wrong
   */
  public void forEachOrigin(Filter filter, Consumer<SeriesParts> visitor) {
    session.untilBudgetEnds(() -> session.forEachOrigin(filter, visitor));
  }

  /**
   * Has a metric count as read though none of its series may be: a rule that waits for one needs
   * the metric, too.
   */
  public void noteRead(String metricName) {
    session.note(metricName);
  }

  /** Begins to read on the calling thread. */
  public Reader reader() {
    return new Reader(session.fork(true));
  }

  /**
   * The same for histograms and summaries whose buckets and quantiles don't matter: their points
   * may lack them.
   */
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
    session.close();
  }

  /** Reads selected series. Confined to one thread. */
  public final class Reader implements AutoCloseable {

    private final ReadSession own;

    private Reader(ReadSession own) {
      this.own = own;
    }

    /**
     * Shows the points of a series in the range, piece by piece. A piece is in time order; of equal
     * times the point that is shown last counts.
     *
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
     */
    public void read(SelectedSeries series, Consumer<SeriesPoints> sink) {
      own.read(series, false, sink);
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
      own.readNumbers(series, into);
      return into.finish();
    }

    /**
     * Charges the budget for all numbers read so far. To be called before results made of them are
     * used.
     *
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
     */
    public void chargeBudget() {
      own.chargeNumbers();
    }

    /**
     * * Summaries of the points of a series of numbers, oldest first. The store keeps them for
     * whole hours, and reads points only where an hour is cut.
     *
     * @param need begin and end of the scan's range must be cuts
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
     */
    public List<PointSummary> summaries(SelectedSeries series, SummaryNeed need) {
      return own.summaries(series, need);
    }

    /**
     * Shows the times of a series' points, in Unix nanoseconds and in order, and perhaps others
     * beyond the range. Series that are exported together mostly show the same array.
     *
     * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is used up
     */
    public void times(SelectedSeries series, Consumer<long[]> sink) {
      own.times(series, sink);
    }

    @Override
    public void close() {
      synchronized (session) {
        session.join(own);
      }
    }
  }
}
