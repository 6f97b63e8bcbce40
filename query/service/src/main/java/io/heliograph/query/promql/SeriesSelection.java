package io.heliograph.query.promql;

import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.syntax.RegexBudget;
import java.util.List;

/**
 * The OTLP series that a PromQL selector matches. A histogram is one series, whichever of its
 * buckets are selected. Immutable.
 */
public final class SeriesSelection {

  private final StoreSelector selector;

  SeriesSelection(StoreSelector selector) {
    this.selector = selector;
  }

  /**
   * Parses a selector.
   *
   * @param field the request field that holds the selector
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the selector is invalid
   */
  public static SeriesSelection parse(String field, String text) {
    List<LabelMatcher> matchers = Expressions.matchers(field, text, new RegexBudget());
    return ApiErrors.parsed(field, () -> new SeriesSelection(new StoreSelector(matchers)));
  }

  /** Begins a scan that has the identities of the selected series of all shards. */
  public SeriesScan scan(Metrics metrics, Call call, TimeRange range) {
    OwnedSeries all = metrics.gathered(call);
    return all.scan(SelectorCopyRequest.open(all, selector, range, CopyDetail.IDENTITY), range);
  }

  /** Matches all selected series of a scan, and possibly others. */
  public Filter filter(SeriesScan scan) {
    return SelectorFilter.of(selector, scan);
  }

  /** The OTLP names of the metrics that match by name. */
  public List<String> metricNames(SeriesScan scan) {
    return selector.metricNames(scan);
  }

  /** Returns the selected series of a scan, with those that only carry exemplars. */
  public List<SelectedSeries> select(SeriesScan scan) {
    return scan.select(selector.seriesWithExemplars());
  }

  /** Returns the selected series of the metrics with one OTLP name. */
  public List<SelectedSeries> select(SeriesScan scan, String metricName) {
    return scan.select(IndexSelection.ofMetric(selector.matchers(), metricName));
  }
}
