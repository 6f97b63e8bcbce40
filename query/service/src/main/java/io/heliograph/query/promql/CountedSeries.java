package io.heliograph.query.promql;

import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.Call;
import io.heliograph.storage.filter.Filter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A series source for query plans: returns no series, but counts those that an evaluation would
 * read. Confined to one thread.
 */
public final class CountedSeries implements SeriesSource {

  /**
   * The filter and series counts of one selector.
   *
   * @param filter the filter passed to the store
   * @param inRange the number of series in the selector's time range
   * @param candidates how many of those the store's indexes do not rule out
   */
  public record Selection(Filter filter, int inRange, int candidates) {

    private Selection wider(Selection other) {
      return inRange >= other.inRange ? this : other;
    }
  }

  private final MetricStore store;
  private final Call call;
  private final Map<List<LabelMatcher>, Selection> selections = new HashMap<>();

  public CountedSeries(MetricStore store, Call call) {
    this.store = store;
    this.call = call;
  }

  @Override
  public void select(
      List<LabelMatcher> matchers,
      long fromUnixMillis,
      long toUnixMillis,
      Consumer<StoredSeries> sink) {
    if (fromUnixMillis > toUnixMillis || toUnixMillis < 0) {
      return;
    }
    try (SeriesScan scan =
        StoreSeries.scan(store, call.tenant(), fromUnixMillis, toUnixMillis, call.budget())) {
      Filter filter = new StoreSelector(matchers).filter(scan.metrics());
      Selection selection = new Selection(filter, scan.count(Filter.ALL), scan.count(filter));
      selections.merge(matchers, selection, Selection::wider);
    }
  }

  /** Returns the counts for a selector's widest range; empty if the selector was not evaluated. */
  public Optional<Selection> selection(List<LabelMatcher> matchers) {
    return Optional.ofNullable(selections.get(matchers));
  }
}
