package io.heliograph.bench.series;

import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.metricstore.MetricStoreStatistics;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures the cost of series: creation, two hours of samples, selection, and pod churn. */
public final class SeriesBench {

  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final int ROUNDS = (int) Duration.ofHours(2).dividedBy(INTERVAL);
  private static final int SERIES_PER_POD = 100;
  private static final Duration POD_LIFETIME = Duration.ofMinutes(10);
  private static final int SELECTIONS = 20;

  /** Divides the series count for the two-hour run, in which each series gets 480 data points. */
  private static final int SAMPLED_DIVISOR = 10;

  private static final Field NAME = Field.intrinsic("name");
  private static final Field ROUTE = Field.attribute(Level.ITEM, "http.route");
  private static final Field SERVICE = Field.attribute(Level.RESOURCE, "service.name");

  private final Path work;
  private final int series;

  /**
   * @param work an empty directory
   * @param series the number of series to create
   */
  public SeriesBench(Path work, int series) {
    this.work = work;
    this.series = series;
  }

  /** Measures everything. */
  public List<Section> run() {
    // The first store warms the JVM up.
    try (MeasuredStore store = new MeasuredStore(work.resolve("warm-up"))) {
      register(store, Math.min(series, 200_000));
    }
    List<Section> sections = new ArrayList<>();
    try (MeasuredStore store = new MeasuredStore(work.resolve("new"))) {
      sections.add(newSeries(store));
      sections.add(selection(store));
    }
    sections.add(twoHours());
    sections.add(churn());
    return sections;
  }

  private static int register(MeasuredStore store, int count) {
    PodExports exports = new PodExports(SERIES_PER_POD, false);
    int pods = count / SERIES_PER_POD;
    for (int pod = 0; pod < pods; pod++) {
      store.apply(exports.request(pod, store.unixNanos(), 0));
    }
    return pods * SERIES_PER_POD;
  }

  private Section newSeries(MeasuredStore store) {
    System.err.println("series: " + series + " new ones");
    long before = MeasuredStore.heapBytes();
    int count = register(store, series);
    double nanos = (double) store.applyCpuNanos() / count;
    store.checkpoint();
    double heap = (double) (MeasuredStore.heapBytes() - before) / count;
    return new Section(
        "New series",
        List.of(
            figure("CPU per new series", nanos, "ns").withTarget("<= 6,667"),
            figure("new series per core", 1e9 / nanos, "series/s").withTarget(">= 150,000"),
            figure("heap per series", heap, "B")),
        List.of(
            count
                + " series, of "
                + SERIES_PER_POD
                + " a resource, each with an attribute set of"
                + " its own.",
            "CPU with the increments that are written meanwhile and with the garbage collector;"
                + " heap after a checkpoint."));
  }

  private Section selection(MeasuredStore store) {
    System.err.println("series: selection");
    Filter metric = Filter.equal(NAME, Value.of("http.server.requests.1"));
    Map<String, Filter> filters = new LinkedHashMap<>();
    filters.put(
        "metric and route", Filter.and(metric, Filter.equal(ROUTE, Value.of("/orders/20"))));
    filters.put("route alone", Filter.equal(ROUTE, Value.of("/orders/20")));
    filters.put("route =~ a|b|c", new Filter.Regex(ROUTE, "/orders/20|/orders/21|/orders/22"));
    filters.put("route =~ prefix.*", new Filter.Regex(ROUTE, "/orders/1234.*"));
    filters.put("route =~ .*text", new Filter.Regex(ROUTE, ".*/1234[0-9]"));
    filters.put(
        "service, not route",
        Filter.and(
            Filter.equal(SERVICE, Value.of("service-1")),
            metric,
            Filter.not(new Filter.Regex(ROUTE, ".*[1-9]"))));
    List<Figure> figures = new ArrayList<>();
    filters.forEach((name, filter) ->
        figures.add(Figure.of("head", name, fastestSelectMillis(store, filter), "ms")));
    store.advance(Duration.ofHours(2));
    filters.forEach((name, filter) ->
        figures.add(Figure.of("sealed block", name, fastestSelectMillis(store, filter), "ms")));
    return new Section(
        "Selecting series",
        figures,
        List.of("Among the same series; the fastest of " + SELECTIONS + "."));
  }

  private static double fastestSelectMillis(MeasuredStore store, Filter filter) {
    long minNanos = Long.MAX_VALUE;
    for (int i = 0; i < SELECTIONS; i++) {
      long begin = System.nanoTime();
      store.select(filter);
      minNanos = Math.min(minNanos, System.nanoTime() - begin);
    }
    return minNanos / 1e6;
  }

  private Section twoHours() {
    int pods = series / SAMPLED_DIVISOR / SERIES_PER_POD;
    int count = pods * SERIES_PER_POD;
    System.err.println("series: two hours of " + count);
    PodExports exports = new PodExports(SERIES_PER_POD, false);
    try (MeasuredStore store = new MeasuredStore(work.resolve("sampled"))) {
      long before = MeasuredStore.heapBytes();
      long heap = 0;
      for (int round = 0; round < ROUNDS; round++) {
        for (int pod = 0; pod < pods; pod++) {
          store.apply(exports.request(pod, store.unixNanos() + pod, round));
        }
        // The head is largest just before a checkpoint.
        if (round % (ROUNDS / 8) == 3) {
          heap = Math.max(heap, MeasuredStore.heapBytes() - before);
        }
        store.advance(INTERVAL);
      }
      double nanos = (double) store.applyCpuNanos() / ((long) count * ROUNDS);
      store.advance(Duration.ofHours(2));
      MetricStoreStatistics sealed = store.statistics();
      return new Section(
          "Two hours of samples",
          List.of(
              figure("heap per series", (double) heap / count, "B").withTarget("<= 1,000"),
              figure("CPU per point", nanos, "ns"),
              figure("disk per series", (double) sealed.blockBytes() / count, "B"),
              figure("disk per point", (double) sealed.blockBytes() / sealed.blockPoints(), "B")),
          List.of(
              count
                  + " series with a point every "
                  + INTERVAL.toSeconds()
                  + " s: scaled 1 to "
                  + SAMPLED_DIVISOR
                  + ", since heap and disk grow with the number of series.",
              "Heap is the most after a collection, the points of a minute included; disk is that"
                  + " of the sealed block."));
    }
  }

  /**
   * Measures churn: each pod is replaced after ten minutes, and all use the same attribute sets.
   */
  private Section churn() {
    int alive = Math.max(1, series / SAMPLED_DIVISOR / SERIES_PER_POD / 10);
    int roundsPerPod = (int) POD_LIFETIME.dividedBy(INTERVAL);
    System.err.println("series: " + alive + " pods that live ten minutes");
    PodExports exports = new PodExports(SERIES_PER_POD, true);
    try (MeasuredStore store = new MeasuredStore(work.resolve("churn"))) {
      for (int round = 0; round < ROUNDS; round++) {
        int first = round / roundsPerPod * alive;
        for (int pod = first; pod < first + alive; pod++) {
          store.apply(exports.request(pod, store.unixNanos() + pod % alive, round % roundsPerPod));
        }
        store.advance(INTERVAL);
      }
      store.advance(Duration.ofHours(2));
      MetricStoreStatistics sealed = store.statistics();
      int pods = ROUNDS / roundsPerPod * alive;
      double index = sealed.blockIndexBytes();
      double data = sealed.blockBytes() - index;
      return new Section(
          "Pods that live ten minutes",
          List.of(
              figure("index to data", index / data, "").withTarget("<= 0.1"),
              figure("index per series", index / pods / SERIES_PER_POD, "B"),
              figure("data per series", data / pods / SERIES_PER_POD, "B")),
          List.of(
              pods
                  + " pods in two hours, "
                  + alive
                  + " at a time, with "
                  + SERIES_PER_POD
                  + " series and 30 attributes of the resource each.",
              "A point every " + INTERVAL.toSeconds() + " s; sizes in the sealed block."));
    }
  }

  private static Figure figure(String measure, double value, String unit) {
    return Figure.of("metric store", measure, value, unit);
  }
}
