package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.query.promql.sample.Succession;
import java.util.Arrays;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The metric {@code target_info}: one series per resource, with its attributes as labels and the
 * value 1 whenever one of its series has a point. When another resource with the same job and
 * instance replaces it, as after a deployment, the series ends. Confined to one thread.
 */
final class TargetInfo {

  static final String NAME = "target_info";

  private static final int ARRAY_BYTES = 56;

  private final SeriesScan scan;
  private final StoreSelector selector;
  private final SampleRange range;

  TargetInfo(SeriesScan scan, StoreSelector selector, SampleRange range) {
    this.scan = scan;
    this.selector = selector;
    this.range = range;
  }

  void forEach(Consumer<StoredSeries> sink) {
    Set<Labels> targets = selectedTargets();
    if (targets.isEmpty()) {
      return;
    }
    Map<Labels, Map<Labels, Set<long[]>>> times = new TreeMap<>();
    IdentityHashMap<byte[], Optional<Set<long[]>>> ofResources = new IdentityHashMap<>();
    try (SeriesScan.Reader reader = scan.reader()) {
      for (SelectedSeries series : scan.select(resourcesOf(targets))) {
        ofResources
            .computeIfAbsent(
                series.parts().resource(),
                part -> timesOf(SeriesParts.resource(part), targets, times))
            .ifPresent(arrays -> reader.times(series, array -> add(array, arrays)));
      }
    }
    times.forEach((target, timesByInfo) -> emit(target, timesByInfo, sink));
  }

  private Set<Labels> selectedTargets() {
    InfoResources matching =
        InfoResources.of(selector, label -> !StoreSelector.PART_LABELS.contains(label));
    Set<Labels> targets = new HashSet<>();
    matching.forEachInfo(scan, info -> targets.add(ResourceNaming.target(info)));
    return targets;
  }

  /** A resource that does not match can still end the series of one that does. */
  private static InfoResources resourcesOf(Set<Labels> targets) {
    return new InfoResources(
        ResourceNaming.TARGET.stream()
            .map(label ->
                ValueMatcher.oneOf(
                    label, targets.stream().map(one -> one.get(label)).collect(Collectors.toSet())))
            .toList());
  }

  /** The set in {@code times} for a resource's timestamps; empty if its target is not selected. */
  private Optional<Set<long[]>> timesOf(
      OtlpBytes resource, Set<Labels> targets, Map<Labels, Map<Labels, Set<long[]>>> times) {
    scan.memory().reserve(SeriesNames.sizeBytes(List.of(resource.array())));
    Labels info = ResourceNaming.of(resource).info();
    return Optional.of(ResourceNaming.target(info))
        .filter(targets::contains)
        .map(target ->
            times
                .computeIfAbsent(target, _ -> new TreeMap<>())
                .computeIfAbsent(info, _ -> new TreeSet<>(Arrays::compare)));
  }

  /** Series that are exported together have equal timestamps, which are kept once. */
  private void add(long[] times, Set<long[]> known) {
    if (known.add(times)) {
      scan.memory().reserve(ARRAY_BYTES + (long) Long.BYTES * times.length);
    }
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
}
