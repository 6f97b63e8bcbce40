package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.promql.series.JoinKeys;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.LabelMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Narrows a large selector to the targets that have series for a join, so that the labels of the
 * others are not decoded.
 *
 * <p>A matcher for the wanted pods could change their series: see {@link GroupKeys}. One for their
 * {@code job} and {@code instance} cannot, because series of different targets never collide.
 */
final class JoinTargets {

  /**
   * Finding a key's targets follows the postings of all its series, of which a pod has hundreds.
   */
  private static final int SERIES_PER_KEY_MIN = 500;

  private JoinTargets() {}

  /** The selector's matchers, and possibly more. */
  static List<LabelMatcher> matchers(SeriesScan scan, StoreSelector selector, JoinKeys keys) {
    if (keys.keepsDuplicates()
        || keys.wanted().isEmpty()
        || keys.selected() < SERIES_PER_KEY_MIN * keys.wanted().size()
        || !canOmitAll(scan, selector, keys)) {
      return selector.matchers();
    }
    List<LabelMatcher> ofKeys = oneOf(keys.names(), keys.wanted());
    if (ofKeys.isEmpty()) {
      return selector.matchers();
    }
    ofKeys.addAll(selector.matchers());
    Set<OtlpBytes> resources = new HashSet<>();
    scan.forEachOrigin(
        IndexSelection.candidates(ofKeys),
        origin -> resources.add(SeriesParts.resource(origin.resource())));
    List<Labels> targets =
        resources.stream().map(part -> ResourceNaming.of(part).target()).toList();
    List<LabelMatcher> narrowed = oneOf(ResourceNaming.TARGET, targets);
    narrowed.addAll(selector.matchers());
    return narrowed;
  }

  /** Requires listed names, because a regular expression may have to be tested on every metric. */
  private static boolean canOmitAll(SeriesScan scan, StoreSelector selector, JoinKeys keys) {
    if (selector.nameMatchers().stream().allMatch(matcher -> matcher.texts().isEmpty())) {
      return false;
    }
    MetricMatcher matcher = selector.series().metrics();
    List<MetricMatch> matches = new ArrayList<>();
    IndexLabels.forEach(
        scan,
        (_, labels) -> {
          MetricMatcher.InIndex metrics = matcher.in(labels);
          metrics.forEach(ordinal -> matches.add(metrics.get(ordinal)));
        });
    return matches.stream().allMatch(metric -> GroupKeys.canOmit(metric, keys));
  }

  /**
   * A matcher for each label that all the series have. A label that one lacks may still match in a
   * selector, as an attribute of its resource or point.
   */
  private static List<LabelMatcher> oneOf(List<String> names, Collection<Labels> series) {
    List<LabelMatcher> matchers = new ArrayList<>();
    for (String name : names) {
      Set<String> values = new TreeSet<>();
      series.forEach(labels -> values.add(labels.get(name)));
      if (!values.contains("") && !StoreSelector.PART_LABELS.contains(name)) {
        matchers.add(LabelMatcher.oneOf(name, values));
      }
    }
    return matchers;
  }
}
