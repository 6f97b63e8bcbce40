package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.query.promql.sample.Succession;
import io.heliograph.storage.filter.Filter;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The metric {@code target_info}: 1 for each resource that sent metrics, with its attributes as
 * labels, whenever one of its series had a point. Where a resource takes the place of another one
 * with the same job and instance, as after a deployment, the other one's series ends. Confined to
 * one thread.
 */
final class TargetInfo {

  static final String NAME = "target_info";

  private final SeriesScan scan;
  private final StoreSelector selector;
  private final SampleRange range;

  TargetInfo(SeriesScan scan, StoreSelector selector, SampleRange range) {
    this.scan = scan;
    this.selector = selector;
    this.range = range;
  }

  void forEach(Consumer<StoredSeries> sink) {
    List<SelectedSeries> all = scan.select(Filter.ALL);
    IdentityHashMap<byte[], Labels> infos = new IdentityHashMap<>();
    for (SelectedSeries series : all) {
      infos.computeIfAbsent(
          series.parts().resource(),
          part -> ResourceNaming.of(series.parts().resourceMessage()).info());
    }
    Set<Labels> targets =
        infos.values().stream()
            .filter(info -> !info.equals(Labels.EMPTY) && selector.onSeries().matches(info))
            .map(ResourceNaming::target)
            .collect(Collectors.toSet());
    // Series that are exported together show the same array of times.
    Map<Labels, Map<Labels, Set<long[]>>> times = new TreeMap<>();
    try (SeriesScan.Reader reader = scan.reader()) {
      for (SelectedSeries series : all) {
        Labels info = infos.getOrDefault(series.parts().resource(), Labels.EMPTY);
        Labels target = ResourceNaming.target(info);
        if (!info.equals(Labels.EMPTY) && targets.contains(target)) {
          reader.times(
              series,
              times
                      .computeIfAbsent(target, absent -> new TreeMap<>())
                      .computeIfAbsent(
                          info, absent -> Collections.newSetFromMap(new IdentityHashMap<>()))
                  ::add);
        }
      }
    }
    times.forEach((target, ofInfos) -> show(target, ofInfos, sink));
  }

  /** Shows the series of one target that are selected. */
  private void show(Labels target, Map<Labels, Set<long[]>> infos, Consumer<StoredSeries> sink) {
    List<Labels> labels = List.copyOf(infos.keySet());
    List<long[]> times =
        infos.values().stream().map(arrays -> Succession.millis(arrays, range)).toList();
    Succession succession = Succession.of(times);
    boolean isOneAtATime = !target.get("instance").isEmpty() || !succession.isSideBySide(false);
    for (int i = 0; i < labels.size(); i++) {
      if (selector.onSeries().matches(labels.get(i))) {
        int sender = i;
        long[] own = times.get(i);
        long[] ends = isOneAtATime ? succession.ends(i) : new long[0];
        LongStream shown =
            Arrays.stream(own).filter(time -> !isOneAtATime || succession.has(sender, time));
        sink.accept(series(labels.get(i), shown.toArray(), ends));
      }
    }
  }

  /**
   * @param ends when the series ended, none of which is one of the times
   */
  private static StoredSeries series(Labels labels, long[] times, long[] ends) {
    long[] all = LongStream.concat(LongStream.of(times), LongStream.of(ends)).sorted().toArray();
    double[] values =
        LongStream.of(all)
            .mapToDouble(time -> Arrays.binarySearch(ends, time) < 0 ? 1 : Staleness.MARKER)
            .toArray();
    return new StoredSeries(
        labels.with(Labels.METRIC_NAME, NAME),
        new FloatSamples(all, values, 0),
        HistogramSamples.NONE);
  }
}
