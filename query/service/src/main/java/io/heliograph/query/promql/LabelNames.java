package io.heliograph.query.promql;

import io.heliograph.metricstore.index.ListedSeries;
import io.heliograph.metricstore.index.MemoizedTest;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.Labels;
import io.heliograph.storage.budget.SearchBudget;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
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
    names.add(name, name.length(), scan.budget());
  }

  /** The keys of points are translated unless they came from Prometheus, so it makes two passes. */
  void addOfSeries(StoreSelector selector) {
    for (boolean areNamed : List.of(true, false)) {
      IndexSelection selection =
          selector.only(metric -> PrometheusOrigin.of(metric).isNamed() == areNamed).series();
      IndexLabels.forEach(
          scan,
          (source, labels) -> {
            MetricMatcher.InIndex metrics = selection.metrics().in(labels);
            SeriesIndex index = labels.index();
            IntPredicate isListed =
                series -> metrics.ofSeries(series).isWanted() && source.isInRange(series);
            try (ListedSeries listed =
                selector.matchers().isEmpty() && hasManySeries(metrics, index)
                    ? ListedSeries.all(index, isListed, scan.budget())
                    : ListedSeries.of(index, selection, isListed, scan.budget())) {
              addOfMetrics(metrics, listed.has(PartKind.METRIC));
              addOfTargets(labels, listed);
              addOfPoints(labels, listed, areNamed);
            }
          });
    }
  }

  /** Searching all series for the few that rules have recorded takes longer than visiting those. */
  private static boolean hasManySeries(MetricMatcher.InIndex metrics, SeriesIndex index) {
    long[] series = {0};
    metrics.forEach(metric -> series[0] += index.seriesCount(PartKind.METRIC, metric));
    return series[0] > index.seriesCount() / 4;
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
        byLabel(terms.keys().stream(), areNamed ? key -> key : AttributeNaming::label);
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
