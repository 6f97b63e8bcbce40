package io.heliograph.query.promql;

import io.heliograph.metricstore.index.MemoizedTest;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.promql.LabelColumn.Layer;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;

/**
 * Translates Prometheus labels back to the OTLP attributes in one index. The index must not change
 * while its columns are in use. Their memory is reserved until {@link #close}. Confined to one
 * thread.
 */
final class IndexLabels implements AutoCloseable {

  private static final int STEPS_PER_CHECK = 4_096;

  private final SeriesIndex index;
  private final SearchBudget budget;
  private final IntPredicate isNamedMetric;
  private long reservedBytes;
  private int steps;

  IndexLabels(SeriesIndex index, SearchBudget budget) {
    this.index = index;
    this.budget = budget;
    this.isNamedMetric =
        new MemoizedTest(metric ->
            PrometheusOrigin.of(SeriesParts.metric(index.part(PartKind.METRIC, metric))).isNamed());
  }

  /** Visits the indexes of a scan. If the budget runs out, the scan gets a warning. */
  static void forEach(SeriesScan scan, BiConsumer<ReadSource, IndexLabels> visitor) {
    scan.forEachSource(source ->
        source.withIndex(index -> {
          try (IndexLabels labels = new IndexLabels(index, scan.budget())) {
            visitor.accept(source, labels);
          }
        }));
  }

  SeriesIndex index() {
    return index;
  }

  /** A label of the series. Its sources are the target, the point, the scope and the resource. */
  LabelColumn column(String label) {
    ValueIds values = new ValueIds(this::reserve);
    List<Layer> layers = ofTarget(label, values);
    List<String> keys = keys(index.terms(PartKind.ATTRIBUTES), label);
    if (keys.stream().allMatch(label::equals)) {
      add(layers, source(PartKind.ATTRIBUTES, keys, values), _ -> true);
    } else {
      add(layers, source(PartKind.ATTRIBUTES, List.of(label), values), this::isNamed);
      add(layers, source(PartKind.ATTRIBUTES, keys, values), series -> !isNamed(series));
    }
    if (label.startsWith(ScopeSource.PREFIX)) {
      reserve((long) Integer.BYTES * index.partCount(PartKind.SCOPE));
      layers.add(new Layer(new ScopeSource(index, label, values)));
    }
    List<String> ofResources = keys(index.terms(PartKind.RESOURCE), label);
    add(layers, source(PartKind.RESOURCE, ofResources, values), _ -> true);
    return new LabelColumn(layers, values);
  }

  /** A label of {@code target_info}, as in {@link ResourceNaming#info}. */
  LabelColumn infoColumn(String label) {
    ValueIds values = new ValueIds(this::reserve);
    List<Layer> layers = ofTarget(label, values);
    if (isTranslation(label)) {
      List<String> keys =
          keys(index.terms(PartKind.RESOURCE), label).stream()
              .filter(ResourceNaming::isDescribing)
              .toList();
      add(layers, source(PartKind.RESOURCE, keys, values), _ -> true);
    }
    return new LabelColumn(layers, values);
  }

  private List<Layer> ofTarget(String label, ValueIds values) {
    List<Layer> layers = new ArrayList<>();
    boolean isJob = label.equals("job");
    if (isJob || label.equals("instance")) {
      String name = isJob ? ResourceNaming.SERVICE : ResourceNaming.INSTANCE;
      List<String> namespace = isJob ? List.of(ResourceNaming.NAMESPACE) : List.of();
      layers.add(
          new Layer(
              new TargetSource(
                  source(PartKind.RESOURCE, List.of(name), values),
                  source(PartKind.RESOURCE, namespace, values))));
    }
    return layers;
  }

  private static void add(List<Layer> layers, AttributeSource source, IntPredicate applies) {
    if (!source.isEmpty()) {
      layers.add(new Layer(source, applies));
    }
  }

  private AttributeSource source(PartKind kind, List<String> keys, ValueIds values) {
    return new AttributeSource(index, kind, index.terms(kind), keys, values, this::reserve);
  }

  /** The sorted keys behind a label. A name such as {@code a.b} stands only for itself. */
  private static List<String> keys(TermLookup terms, String label) {
    return isTranslation(label)
        ? terms.keys().stream().filter(key -> AttributeNaming.becomes(key, label)).sorted().toList()
        : List.of(label);
  }

  private static boolean isTranslation(String label) {
    return AttributeNaming.becomes(label, label) && !label.equals(Labels.METRIC_NAME);
  }

  /** Whether a series came from Prometheus, so that the keys of its points are not translated. */
  private boolean isNamed(int series) {
    return isNamedMetric.test(index.ordinal(PartKind.METRIC, series));
  }

  /** Reserves memory until {@link #close}. */
  void reserve(long bytes) {
    step();
    budget.reserve(bytes);
    reservedBytes += bytes;
  }

  /** Counts one step of a loop, and checks the time limit at intervals. */
  void step() {
    step("");
  }

  /** Counts the test of a value. A regular expression takes long on a long one. */
  void step(String value) {
    steps += 1 + value.length();
    if (steps >= STEPS_PER_CHECK) {
      steps = 0;
      budget.checkTime();
    }
  }

  @Override
  public void close() {
    budget.release(reservedBytes);
    reservedBytes = 0;
  }
}
