package io.heliograph.query.promql;

import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Extra labels for concurrent series that would otherwise collide in Prometheus: the resource and
 * scope attributes that distinguish them. All series of a metric and target get the same label
 * names over a whole time range, even if series start or end within it. Series that replace each
 * other, as after a deployment, need none. Immutable.
 *
 * @param names the extra label names of each metric and target that has any
 */
record DistinguishingLabels(Map<Owner, List<String>> names) {

  static final DistinguishingLabels NONE = new DistinguishingLabels(Map.of());

  /**
   * A metric and target, whose series get the same extra labels.
   *
   * @param metric the names of its parts, by suffix
   * @param target job and instance
   */
  record Owner(Map<String, String> metric, Labels target) {

    static Owner of(MetricMatch metric, SeriesNaming naming) {
      return new Owner(metric.names(), ResourceNaming.target(naming.shown()));
    }
  }

  /** The distinguishing labels of groups of colliding series in a range. */
  static DistinguishingLabels of(
      SeriesScan scan, Map<Owner, List<List<Member>>> collisions, SampleRange range) {
    if (collisions.isEmpty()) {
      return NONE;
    }
    Map<Owner, List<String>> names = new HashMap<>();
    try (SeriesScan.Reader reader = scan.reader()) {
      collisions.forEach((owner, ofOwner) -> {
        boolean areOneProcess = !owner.target.get("instance").isEmpty();
        List<String> chosen =
            new DistinguishingLabelChooser(reader, range, areOneProcess).of(ofOwner);
        if (!chosen.isEmpty()) {
          names.put(owner, chosen);
        }
      });
    }
    return names.isEmpty() ? NONE : new DistinguishingLabels(names);
  }

  /**
   * Finds the distinguishing labels of all series that a selector matches. Reads only indexes,
   * unless a metric has several exporters for one target.
   *
   * @param withResources whether to distinguish resources, and not only the scopes of one resource
   */
  static DistinguishingLabels find(
      SeriesScan scan,
      StoreSelector selector,
      boolean withResources,
      SampleRange range,
      SearchBudget budget) {
    SeriesSelector matching = selector.series();
    SharedOwners owners = new SharedOwners(selector, withResources);
    scan.forEachOrigin(matching, owners::add);
    if (owners.metrics().isEmpty()) {
      return NONE;
    }
    Filter names =
        new Filter.In(Field.intrinsic("name"), owners.metrics().stream().map(Value::of).toList());
    SeriesSelector shared =
        (index, _, visitor) -> {
          SeriesFilter isShared = SeriesFilter.of(names, index);
          matching.forEach(
              index,
              budget,
              row -> {
                if (isShared.matches(row)) {
                  visitor.accept(row);
                }
              });
        };
    return SeriesGroups.select(scan, selector, shared, LabelRequest.ofCollisions(range))
        .distinguishingLabels(scan, range);
  }

  /** Merges the labels of several shards, each of which owns other targets. */
  static DistinguishingLabels merge(List<DistinguishingLabels> shards) {
    Map<Owner, List<String>> names = new HashMap<>();
    shards.forEach(shard -> names.putAll(shard.names));
    return new DistinguishingLabels(names);
  }

  boolean isEmpty() {
    return names.isEmpty();
  }

  /** Returns a series' labels, including the distinguishing ones but not the metric name. */
  Labels shown(MetricMatch metric, SeriesNaming naming) {
    Labels shown = naming.shown();
    if (!names.isEmpty()) {
      for (String name : names.getOrDefault(Owner.of(metric, naming), List.of())) {
        if (shown.get(name).isEmpty()) {
          shown = shown.with(Labels.of(name, naming.originValue(name)));
        }
      }
    }
    return shown;
  }
}
