package io.heliograph.cli.prometheus;

import io.heliograph.promql.series.Labels;
import io.heliograph.wire.Slice;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A series of the source with its samples or exemplars in some time range. */
record SourceSeries(Labels labels, List<Item> items) {

  /** The kinds of items, each with its tag in a TimeSeries of remote read and remote write 1.0. */
  enum Kind {
    FLOAT("float samples", Prompb.SERIES_SAMPLES),
    HISTOGRAM("histogram samples", Prompb.SERIES_HISTOGRAMS),
    EXEMPLAR("exemplars", Prompb.SERIES_EXEMPLARS);

    final String plural;
    final int tag;

    Kind(String plural, int tag) {
      this.plural = plural;
      this.tag = tag;
    }
  }

  /**
   * A sample or an exemplar.
   *
   * @param value for a histogram, its sum
   * @param message the item as protobuf, which is written unchanged
   */
  record Item(Kind kind, long unixMillis, double value, Slice message) {}

  /** Joins the samples of series with equal labels, keeping the first for each time. */
  static List<SourceSeries> merged(List<SourceSeries> all) {
    Map<Labels, SourceSeries> found = new LinkedHashMap<>();
    all.forEach(series -> found.merge(series.labels, series, SourceSeries::with));
    return found.values().stream().filter(series -> !series.items.isEmpty()).toList();
  }

  private SourceSeries with(SourceSeries other) {
    Map<Long, Item> byTime = new TreeMap<>();
    Stream.concat(items.stream(), other.items.stream())
        .forEach(item -> byTime.putIfAbsent(item.unixMillis, item));
    return new SourceSeries(labels, List.copyOf(byTime.values()));
  }
}
