package io.heliograph.query.promql;

import io.heliograph.metricstore.index.ListedSeries;
import io.heliograph.metricstore.index.MemoizedTest;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.PartSet;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.Labels;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.wire.metric.PrometheusReplica;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists label names from the keys in the indexes of a scan. A name is listed once a series is found
 * that shows it with a value. Resource attributes are shown only by {@code target_info}, or as
 * {@link DistinguishingLabels}, which the caller adds. Confined to one thread.
 */
final class LabelNames {

  private static final Map<String, List<String>> TARGET_KEYS =
      Map.of("job", List.of(ResourceNaming.SERVICE), "instance", List.of(ResourceNaming.INSTANCE));

  private final SeriesScan scan;
  private final FirstEntries<String> names;

  LabelNames(SeriesScan scan, FirstEntries<String> names) {
    this.scan = scan;
    this.names = names;
  }

  void add(String name) {
    names.add(name, String::length, scan.budget());
  }

  /**
   * @param isAll whether the selection has no matchers
   */
  void addOfSeries(IndexSelection selection, boolean isAll) {
    IndexLabels.forEach(scan, (source, labels) -> addOfIndex(selection, isAll, source, labels));
  }

  /** The keys of points are translated unless they came from Prometheus, so it makes two passes. */
  private void addOfIndex(
      IndexSelection selection, boolean isAll, ReadSource source, IndexLabels labels) {
    SeriesIndex index = labels.index();
    MetricMatcher.InIndex metrics = selection.metrics().in(labels);
    PartSet named = new PartSet(index);
    PartSet translated = new PartSet(index);
    metrics.forEach(metric ->
        (PrometheusOrigin.of(metrics.get(metric).metric()).isNamed() ? named : translated)
            .add(PartKind.METRIC, metric));
    for (PartSet group : List.of(named, translated)) {
      int count = group.seriesCount(Integer.MAX_VALUE);
      IntPredicate isListed = series -> group.hasPartOf(series) && source.isInRange(series);
      Consumer<IntConsumer> ofGroup =
          isAll || count == 0
              ? group::forEachSeries
              : visitor -> selection.forEach(index, scan.budget(), visitor);
      // Searching all postings for the few series of rules takes longer than visiting those series.
      try (ListedSeries listed =
          isAll && count > index.seriesCount() / 4
              ? ListedSeries.all(index, isListed, scan.budget())
              : ListedSeries.of(index, ofGroup, isListed, scan.budget())) {
        addOfMetrics(
            metrics,
            metric ->
                group.contains(PartKind.METRIC, metric)
                    && listed.has(PartKind.METRIC).test(metric));
        addOfTargets(labels, listed);
        addOfPoints(labels, listed, group.equals(named));
      }
    }
  }

  private void addOfMetrics(MetricMatcher.InIndex metrics, IntPredicate isListed) {
    metrics.forEach(metric -> {
      for (String name : List.of(Labels.METRIC_NAME, metrics.get(metric).boundaryLabel())) {
        if (!name.isEmpty() && names.needs(name) && isListed.test(metric)) {
          add(name);
        }
      }
    });
  }

  private void addOfTargets(IndexLabels labels, ListedSeries listed) {
    TermLookup terms = listed.terms(PartKind.RESOURCE);
    addWithValues(labels, PartKind.RESOURCE, terms, TARGET_KEYS, listed.has(PartKind.RESOURCE));
  }

  private void addOfPoints(IndexLabels labels, ListedSeries listed, boolean areNamed) {
    TermLookup terms = listed.terms(PartKind.ATTRIBUTES);
    Map<String, List<String>> keys =
        areNamed
            ? byLabel(
                terms.keys().stream().filter(key -> !PrometheusReplica.NAMES.contains(key)),
                key -> key)
            : byLabel(terms.keys().stream(), AttributeNaming::label);
    addWithValues(labels, PartKind.ATTRIBUTES, terms, keys, listed.has(PartKind.ATTRIBUTES));
  }

  void addOfTargetInfo(InfoResources resources) {
    IndexLabels.forEach(
        scan,
        (source, labels) -> {
          BitSet matching = resources.find(labels);
          if (matching.isEmpty()) {
            return;
          }
          IntPredicate isListed =
              new MemoizedTest(resource ->
                  matching.get(resource)
                      && !InfoResources.visibleInfo(source, labels.index(), resource)
                          .equals(Labels.EMPTY));
          TermLookup terms = labels.index().terms(PartKind.RESOURCE);
          Stream<String> describing = terms.keys().stream().filter(ResourceNaming::isDescribing);
          addWithValues(labels, PartKind.RESOURCE, terms, TARGET_KEYS, isListed);
          addWithValues(
              labels,
              PartKind.RESOURCE,
              terms,
              byLabel(describing, AttributeNaming::label),
              isListed);
          if (names.needs(Labels.METRIC_NAME) && matching.stream().anyMatch(isListed)) {
            add(Labels.METRIC_NAME);
          }
        });
  }

  private static Map<String, List<String>> byLabel(
      Stream<String> keys, UnaryOperator<String> label) {
    return keys.sorted().collect(Collectors.groupingBy(label));
  }

  /** Adds each label whose keys have a value in a listed part. */
  private void addWithValues(
      IndexLabels labels,
      PartKind kind,
      TermLookup terms,
      Map<String, List<String>> keysByLabel,
      IntPredicate isListed) {
    keysByLabel.forEach((label, keys) -> {
      if (names.needs(label) && hasValue(labels, kind, terms, keys, isListed)) {
        add(label);
      }
    });
  }

  private boolean hasValue(
      IndexLabels labels,
      PartKind kind,
      TermLookup terms,
      List<String> keys,
      IntPredicate isListed) {
    try (SearchBudget memory = scan.budget().branch()) {
      // Joining reads all postings, and matters only if all values are empty: they give ";".
      return Stream.concat(keys.stream().map(List::of), Stream.of(keys))
          .distinct()
          .map(some ->
              new AttributeSource(
                  labels.index(),
                  kind,
                  terms,
                  some,
                  new ValueIds(memory::reserve),
                  memory::reserve))
          .anyMatch(source ->
              source.anyValue(
                  "",
                  (value, parts) -> {
                    labels.step();
                    return !value.isEmpty() && parts.anyMatch(isListed);
                  }));
    }
  }
}
