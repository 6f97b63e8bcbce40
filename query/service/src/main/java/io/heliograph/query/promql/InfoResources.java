package io.heliograph.query.promql;

import io.heliograph.metricstore.index.CandidateSeries;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.PartSet;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.index.SeriesTerm;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.promql.series.Labels;
import io.heliograph.storage.budget.SearchBudget;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Finds the resources whose {@code target_info} matches, and selects their series. Remote write has
 * no such resources, which the keys of an index show at once. Confined to one thread.
 */
final class InfoResources implements SeriesSelector {

  private final List<ValueMatcher> matchers;

  InfoResources(List<ValueMatcher> matchers) {
    this.matchers = matchers;
  }

  /** Applies a selector's matchers on some labels. The caller checks the metric name. */
  static InfoResources of(StoreSelector selector, Predicate<String> isApplied) {
    return new InfoResources(
        selector.matchers().stream()
            .filter(matcher ->
                !matcher.name().equals(Labels.METRIC_NAME) && isApplied.test(matcher.name()))
            .map(ValueMatcher::of)
            .toList());
  }

  /** The labels of a resource's {@code target_info}; empty if it has none. */
  static Labels info(SeriesIndex index, int resource) {
    return ResourceNaming.of(SeriesParts.resource(index.part(PartKind.RESOURCE, resource))).info();
  }

  /** As {@link #info}, but also empty if the read includes none of the resource's series. */
  static Labels visibleInfo(ReadSource source, SeriesIndex index, int resource) {
    return index.anySeries(PartKind.RESOURCE, resource, source::isInRange)
        ? info(index, resource)
        : Labels.EMPTY;
  }

  /** Visits the labels of the matching resources of a scan, once for each index that has them. */
  void forEachInfo(SeriesScan scan, Consumer<Labels> visitor) {
    IndexLabels.forEach(
        scan,
        (source, labels) ->
            find(labels).stream()
                .mapToObj(resource -> visibleInfo(source, labels.index(), resource))
                .filter(info -> !info.equals(Labels.EMPTY))
                .forEach(visitor));
  }

  /** The ordinals of the resources that match if they have an {@link #info}. */
  BitSet find(IndexLabels labels) {
    BitSet found = new BitSet();
    TermLookup terms = labels.index().terms(PartKind.RESOURCE);
    if (terms.keys().stream().noneMatch(ResourceNaming::isDescribing)) {
      return found;
    }
    List<LabelCondition> conditions =
        matchers.stream()
            .map(matcher -> new LabelCondition(matcher, labels, labels::infoColumn))
            .sorted(Comparator.comparingLong(LabelCondition::cost))
            .toList();
    conditions.stream()
        .findFirst()
        .filter(cheapest -> cheapest.cost() < Long.MAX_VALUE)
        .map(LabelCondition::find)
        .ifPresentOrElse(
            parts -> IntStream.of(parts.ordinals(PartKind.RESOURCE)).forEach(found::set),
            () -> addDescribed(labels.index(), found));
    for (LabelCondition condition : conditions) {
      for (int at = found.nextSetBit(0); at >= 0; at = found.nextSetBit(at + 1)) {
        labels.step();
        found.set(at, condition.matchesResource(at));
      }
    }
    return found;
  }

  /** Adds the resources that have a service or an instance, and a further attribute. */
  private static void addDescribed(SeriesIndex index, BitSet found) {
    TermLookup terms = index.terms(PartKind.RESOURCE);
    forEachWithKey(terms, ResourceNaming.SERVICE, found::set);
    forEachWithKey(terms, ResourceNaming.INSTANCE, found::set);
    BitSet undescribed = new BitSet();
    undescribed.or(found);
    terms.keys().stream()
        .filter(ResourceNaming::isDescribing)
        .sorted(Comparator.comparingInt(terms::valueCount))
        .takeWhile(_ -> !undescribed.isEmpty())
        .forEach(key -> forEachWithKey(terms, key, undescribed::clear));
    found.andNot(undescribed);
  }

  private static void forEachWithKey(TermLookup terms, String key, IntConsumer visitor) {
    terms.scan(SeriesTerm.attributePrefix(key), (_, _, _, parts) -> parts.forEach(visitor));
  }

  @Override
  public void forEach(SeriesIndex index, SearchBudget budget, IntConsumer visitor) {
    try (IndexLabels labels = new IndexLabels(index, budget)) {
      PartSet resources = new PartSet(index);
      find(labels).stream()
          .filter(resource -> !info(index, resource).equals(Labels.EMPTY))
          .forEach(resource -> resources.add(PartKind.RESOURCE, resource));
      CandidateSeries series = new CandidateSeries(index);
      series.require(resources);
      labels.reserve(series.sizeBytes());
      series.find().series().forEach(visitor);
    }
  }
}
