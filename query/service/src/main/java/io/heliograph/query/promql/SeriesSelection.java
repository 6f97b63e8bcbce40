package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * The series that a PromQL selector means, as they were sent: a histogram is one of them, whichever
 * of its buckets are asked for. Immutable.
 */
public final class SeriesSelection {

  private final StoreSelector selector;

  private SeriesSelection(StoreSelector selector) {
    this.selector = selector;
  }

  /**
   * Reads a selector.
   *
   * @param field of the request that has the text
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if it makes no sense
   */
  public static SeriesSelection parse(String field, String text) {
    return ApiErrors.parsed(
        field, () -> new SeriesSelection(new StoreSelector(Parser.parseSelector(text).matchers())));
  }

  /** Holds for all series of a scan that are meant, and for few others. */
  public Filter filter(SeriesScan scan) {
    return selector.filter(scan.metrics());
  }

  /**
   * The series of a scan that are meant.
   *
   * @param filter as {@link #filter} gave it
   */
  public List<SelectedSeries> select(SeriesScan scan, Filter filter) {
    IdentityHashMap<byte[], MetricMatch> metrics = new IdentityHashMap<>();
    SeriesNames names = new SeriesNames();
    List<SelectedSeries> selected = new ArrayList<>();
    for (SelectedSeries series : scan.select(filter)) {
      MetricMatch metric =
          metrics.computeIfAbsent(
              series.parts().metric(),
              part -> selector.matchExemplars(series.parts().metricMessage()));
      if (metric.isWanted() && isMeant(metric, names.of(series))) {
        selected.add(series);
      }
    }
    return selected;
  }

  private boolean isMeant(MetricMatch metric, SeriesNaming naming) {
    return selector.onSeries().matches(naming::value)
        && (!metric.isOfNumbers() || selector.onParts().matches(naming::value));
  }
}
