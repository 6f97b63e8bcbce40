package io.heliograph.cli.prometheus;

import static java.util.stream.Collectors.toSet;

import com.google.common.primitives.Doubles;
import io.heliograph.cli.prometheus.SourceSeries.Item;
import io.heliograph.cli.prometheus.SourceSeries.Kind;
import io.heliograph.cli.prometheus.TargetItems.Point;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.Staleness;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Finds the samples of a step that would count twice in the target. Remote write merges equal
 * samples, but a series that arrived as OTLP is stored separately. It may also have other
 * timestamps, and lack the external labels. Confined to one thread.
 */
final class LiveOverlap {

  /** PromQL's lookback: samples that are further apart do not form a continuous series. */
  static final long INTERVAL_MILLIS_MAX = 300_000;

  private static final long DEFAULT_INTERVAL_MILLIS = 60_000;
  private static final String SCOPE_PREFIX = "otel_scope_";
  private static final Set<String> NUMERIC_LABELS = Set.of("le", "quantile");

  /**
   * The samples that another exporter has sent for a series.
   *
   * @param isSeparate whether queries show them under other labels
   */
  private record Live(NavigableSet<Long> times, long intervalMillis, boolean isSeparate) {

    boolean covers(Item item) {
      return !times
          .subSet(
              item.unixMillis() - intervalMillis, false, item.unixMillis() + intervalMillis, false)
          .isEmpty();
    }
  }

  private final Steps.Step step;
  private final Map<Labels, Set<Point>> target;
  private final Labels external;

  /** The target's series that the source does not have, by their {@link #key}. */
  private final Map<Labels, List<Labels>> others = new HashMap<>();

  LiveOverlap(Steps.Step step, Map<Labels, Set<Point>> target, Labels external) {
    this.step = step;
    this.target = target;
    this.external = external;
    Set<Labels> own = step.series().stream().map(SourceSeries::labels).collect(toSet());
    target.keySet().stream()
        .filter(labels -> !own.contains(labels))
        .forEach(labels -> others.computeIfAbsent(key(labels), _ -> new ArrayList<>()).add(labels));
  }

  /** Whether the translation to and from OTLP may add, remove or reformat a label. */
  static boolean isRespelled(String label) {
    return label.startsWith(SCOPE_PREFIX) || NUMERIC_LABELS.contains(label);
  }

  private Labels key(Labels labels) {
    Map<String, String> key = new HashMap<>();
    labels.forEach((name, value) -> {
      Double number = NUMERIC_LABELS.contains(name) ? Doubles.tryParse(value) : null;
      if (!name.startsWith(SCOPE_PREFIX) && !value.equals(external.get(name))) {
        key.put(name, number == null ? value : number.toString());
      }
    });
    return Labels.of(key);
  }

  /** The samples that the target must have after the import. */
  SourceSeries expected(SourceSeries series) {
    List<Live> live = live(series);
    return new SourceSeries(
        series.labels(),
        series.items().stream()
            .filter(
                item -> live.stream().noneMatch(one -> one.covers(item)) || isStored(series, item))
            .toList());
  }

  /**
   * The samples to send, with a staleness marker where a live series with other labels takes over.
   */
  SourceSeries missing(SourceSeries series) {
    List<Live> live = live(series);
    List<Item> items = new ArrayList<>();
    long first = series.items().getFirst().unixMillis();
    boolean hasEnded =
        live.stream().anyMatch(one -> one.times.first() < first - 2 * one.intervalMillis);
    for (Item item : series.items()) {
      Optional<Live> cover = live.stream().filter(one -> one.covers(item)).findFirst();
      if (!isStored(series, item)) {
        if (cover.isEmpty()) {
          items.add(item);
        } else if (!hasEnded && cover.get().isSeparate) {
          long start =
              cover
                  .get()
                  .times
                  .tailSet(item.unixMillis() - cover.get().intervalMillis, false)
                  .first();
          items.add(stalenessMarker(item.kind(), Math.max(item.unixMillis(), start)));
        }
      }
      hasEnded = cover.isPresent();
    }
    return new SourceSeries(series.labels(), items);
  }

  private boolean isStored(SourceSeries series, Item item) {
    return target
        .getOrDefault(series.labels(), Set.of())
        .contains(new Point(item.unixMillis(), item.value()));
  }

  private List<Live> live(SourceSeries series) {
    List<Live> live = new ArrayList<>();
    NavigableSet<Long> same = times(series.labels());
    long intervalMillis = intervalMillis(same);
    // Samples in the margins may be those of other steps.
    NavigableSet<Long> foreign =
        new TreeSet<>(same.subSet(step.period().startMillis(), step.period().endMillis()));
    series.items().forEach(item -> foreign.remove(item.unixMillis()));
    live.add(
        new Live(foreign, foreign.size() > 1 ? intervalMillis(foreign) : intervalMillis, false));
    for (Labels other : others.getOrDefault(key(series.labels()), List.of())) {
      List<String> scope =
          other.toMap().keySet().stream().filter(name -> name.startsWith(SCOPE_PREFIX)).toList();
      if (other.with(series.labels().only(scope)).equals(other)) {
        NavigableSet<Long> times = times(other);
        live.add(
            new Live(times, intervalMillis(times), !other.without(scope).equals(series.labels())));
      }
    }
    live.removeIf(one -> one.times.isEmpty());
    return live;
  }

  private NavigableSet<Long> times(Labels labels) {
    return new TreeSet<>(
        target.getOrDefault(labels, Set.of()).stream()
            .filter(point -> !point.isStale())
            .map(Point::unixMillis)
            .toList());
  }

  /** The median distance, which outages do not affect. */
  private static long intervalMillis(NavigableSet<Long> times) {
    List<Long> all = List.copyOf(times);
    long[] distances =
        IntStream.range(1, all.size())
            .mapToLong(i -> all.get(i) - all.get(i - 1))
            .sorted()
            .toArray();
    return distances.length == 0
        ? DEFAULT_INTERVAL_MILLIS
        : Math.min(INTERVAL_MILLIS_MAX, distances[(distances.length - 1) / 2]);
  }

  private static Item stalenessMarker(Kind kind, long unixMillis) {
    WireWriter out =
        new WireWriter()
            .float64(
                kind == Kind.FLOAT ? Prompb.SAMPLE_VALUE : Prompb.HISTOGRAM_SUM, Staleness.MARKER)
            .varint(
                kind == Kind.FLOAT ? Prompb.SAMPLE_TIMESTAMP : Prompb.HISTOGRAM_TIMESTAMP,
                unixMillis);
    return new Item(
        kind, unixMillis, Staleness.MARKER, new Slice().wrap(out.toByteArray(), 0, out.size()));
  }
}
