package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.read.SeriesView;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.query.promql.sample.Succession;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The metric {@code target_info}: one series per resource, with its attributes as labels and the
 * value 1 whenever one of its series has a point. When another resource with the same job and
 * instance replaces it, as after a deployment, the series ends. Confined to one thread.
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
    SeriesView.InRange<List<Sender>> view = scan.view(new Senders());
    List<Sender> senders = view.inRange().stream().mapToObj(view.value()::get).toList();
    Set<Labels> targets =
        senders.stream()
            .map(Sender::info)
            .distinct()
            .filter(selector.onSeries()::matches)
            .map(ResourceNaming::target)
            .collect(Collectors.toSet());

    // Series that are exported together share one timestamp array.
    Map<Labels, Map<Labels, Set<long[]>>> times = new TreeMap<>();
    try (SeriesScan.Reader reader = scan.reader()) {
      for (Sender sender : senders) {
        Labels info = sender.info;
        Labels target = sender.target;
        if (targets.contains(target)) {
          reader.times(
              sender.series,
              times
                      .computeIfAbsent(target, absent -> new TreeMap<>())
                      .computeIfAbsent(
                          info, absent -> Collections.newSetFromMap(new IdentityHashMap<>()))
                  ::add);
        }
      }
    }
    times.forEach((target, timesByInfo) -> emit(target, timesByInfo, sink));
  }

  /** Emits the selected series of one target. */
  private void emit(Labels target, Map<Labels, Set<long[]>> infos, Consumer<StoredSeries> sink) {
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
   * @param ends the times of staleness markers; disjoint from the sample times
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

  /** A series of a resource that has a {@code target_info}. */
  private record Sender(SelectedSeries series, Labels info, Labels target) {}

  /** All exporters. Every selector without a metric name needs them, so the store caches them. */
  private static final class Senders implements SeriesView<List<Sender>> {

    private static final int SENDER_BYTES = 32;

    private final IdentityHashMap<byte[], ResourceLabels> resources = new IdentityHashMap<>();

    private record ResourceLabels(Labels info, Labels target) {}

    @Override
    public Object key() {
      return Senders.class;
    }

    @Override
    public Built<List<Sender>> build(Function<Filter, List<SelectedSeries>> index) {
      List<Sender> senders = new ArrayList<>();
      for (SelectedSeries series : index.apply(Filter.ALL)) {
        ResourceLabels labels = labels(series.parts());
        if (!labels.info.equals(Labels.EMPTY)) {
          senders.add(new Sender(series, labels.info, labels.target));
        }
      }
      long bytes = (long) SENDER_BYTES * senders.size() + SeriesNames.sizeBytes(resources.keySet());
      return new Built<>(senders.stream().map(Sender::series).toList(), senders, bytes);
    }

    @Override
    public boolean isOutdated(List<Sender> senders, SeriesParts added) {
      return !labels(added).info.equals(Labels.EMPTY);
    }

    private ResourceLabels labels(SeriesParts parts) {
      return resources.computeIfAbsent(
          parts.resource(),
          _ -> {
            Labels info = ResourceNaming.of(parts.resourceMessage()).info();
            return new ResourceLabels(info, ResourceNaming.target(info));
          });
    }
  }
}
