package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.query.promql.SeriesGroup.Member;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Groups the series that a selector selects by the labels that they have in Prometheus. */
final class SeriesGroups {

  /** Labels that no asking changes: every series shows them, or the parts of a histogram do. */
  private static final Set<String> ALWAYS_SHOWN =
      Set.of(Labels.METRIC_NAME, "job", "instance", "le", "quantile");

  private SeriesGroups() {}

  /** The groups that a query reads. */
  static List<SeriesGroup> of(
      SeriesScan scan, StoreSelector selector, SampleRange range, SearchBudget budget) {
    Map<Labels, List<Member>> groups = select(scan, selector, selector.filterToRead(scan), budget);
    DistinguishingLabels distinguishing = DistinguishingLabels.of(scan, groups.values(), range);
    if (!distinguishing.isEmpty()) {
      groups = apart(groups, distinguishing);
    }
    List<String> asked =
        range.labels().stream().filter(name -> !ALWAYS_SHOWN.contains(name)).sorted().toList();
    if (!asked.isEmpty()) {
      groups
          .values()
          .forEach(members -> members.replaceAll(member -> member.with(added(member, asked))));
    }
    return groups.entrySet().stream()
        .map(group -> new SeriesGroup(group.getKey(), group.getValue()))
        .toList();
  }

  /**
   * Series by the labels that they show by themselves.
   *
   * @param filter holds for all that the selector selects
   */
  static Map<Labels, List<Member>> select(
      SeriesScan scan, StoreSelector selector, Filter filter, SearchBudget budget) {
    IdentityHashMap<byte[], MetricMatch> metrics = new IdentityHashMap<>();
    SeriesNames names = new SeriesNames();
    Map<Labels, List<Member>> groups = new LinkedHashMap<>();
    for (SelectedSeries series : scan.select(filter)) {
      budget.checkTime();
      MetricMatch metric =
          metrics.computeIfAbsent(
              series.parts().metric(), part -> selector.match(series.parts().metricMessage()));
      if (metric.isWanted()) {
        SeriesNaming naming = names.of(series);
        if (selector.onSeries().matches(naming::value)
            && (!metric.isOfNumbers() || selector.onParts().matches(naming::value))) {
          groups
              .computeIfAbsent(naming.shown(), labels -> new ArrayList<>(1))
              .add(new Member(series, metric, naming, naming.shown()));
        }
      }
    }
    return groups;
  }

  private static Map<Labels, List<Member>> apart(
      Map<Labels, List<Member>> together, DistinguishingLabels distinguishing) {
    Map<Labels, List<Member>> groups = new LinkedHashMap<>();
    for (List<Member> members : together.values()) {
      for (Member member : members) {
        Labels labels = distinguishing.shown(member.metric(), member.naming());
        groups.computeIfAbsent(labels, absent -> new ArrayList<>(1)).add(member.with(labels));
      }
    }
    return groups;
  }

  private static Labels added(Member member, List<String> asked) {
    Labels labels = member.labels();
    for (String name : asked) {
      if (labels.get(name).isEmpty()) {
        labels = labels.with(Labels.of(name, member.naming().value(name)));
      }
    }
    return labels;
  }
}
