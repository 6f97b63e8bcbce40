package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.query.promql.DistinguishingLabels.Owner;
import io.heliograph.query.promql.SeriesGroup.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The series that a selector matches, grouped by their Prometheus labels. Immutable.
 *
 * @param areNumbers whether each group is a single gauge or sum series
 * @param dependOnSamples whether {@link DistinguishingLabels} depended on sample times, so that the
 *     same series may form other groups in another query
 */
record SeriesGroups(List<SeriesGroup> all, boolean areNumbers, boolean dependOnSamples) {

  /** Labels that series have whether or not a query requests them. */
  private static final Set<String> ALWAYS_SHOWN =
      Set.of(Labels.METRIC_NAME, "job", "instance", "le", "quantile");

  /** The labels that a query requests and that series may not have by default, sorted. */
  static List<String> requestedLabels(SampleRange range) {
    return range.labels().stream().filter(name -> !ALWAYS_SHOWN.contains(name)).sorted().toList();
  }

  /**
   * Returns the groups that a query reads.
   *
   * @param given the labels chosen for a longer range that contains this one
   */
  static SeriesGroups of(
      SeriesScan scan,
      List<Member> members,
      SampleRange range,
      Optional<DistinguishingLabels> given) {
    Map<Labels, List<Member>> groups = byLabels(members);
    Map<Owner, List<List<Member>>> collisions = DistinguishingLabels.collisions(groups.values());
    DistinguishingLabels distinguishing =
        given.orElseGet(() -> DistinguishingLabels.of(scan, collisions, range));
    if (!distinguishing.isEmpty()) {
      groups = splitByDistinguishingLabels(groups, distinguishing);
    }
    List<String> requestedLabels = requestedLabels(range);
    List<SeriesGroup> all = new ArrayList<>(groups.size());
    groups.forEach((labels, ofGroup) -> {
      ofGroup.replaceAll(member -> member.with(withRequestedLabels(member, requestedLabels)));
      add(labels, ofGroup, all);
    });
    return new SeriesGroups(
        all,
        all.stream().allMatch(SeriesGroup::isOfNumbers),
        !collisions.isEmpty() || !distinguishing.isEmpty());
  }

  /** Groups series by their default labels. */
  static Map<Labels, List<Member>> byLabels(List<Member> members) {
    Map<Labels, List<Member>> groups = LinkedHashMap.newLinkedHashMap(members.size());
    for (Member member : members) {
      groups.computeIfAbsent(member.labels(), labels -> new ArrayList<>(1)).add(member);
    }
    return groups;
  }

  /** Gauges and sums with different names are never merged, so each gets its own group. */
  private static void add(Labels labels, List<Member> members, List<SeriesGroup> groups) {
    if (members.size() == 1 && members.getFirst().metric().isOfNumbers()) {
      groups.add(SeriesGroup.ofNumbers(labels, members.getFirst()));
    } else if (areNumbersWithDifferentNames(members)) {
      int first = groups.size();
      members.forEach(member -> groups.add(SeriesGroup.ofNumbers(labels, member)));
      groups.subList(first, groups.size()).sort(Comparator.comparing(SeriesGroup::numberLabels));
    } else {
      groups.add(new SeriesGroup(labels, members, Labels.EMPTY));
    }
  }

  /** Whether the series are gauges or sums that differ in their names, and so cannot collide. */
  static boolean areNumbersWithDifferentNames(List<Member> members) {
    Set<String> names = new HashSet<>();
    for (Member member : members) {
      if (!member.metric().isOfNumbers() || !names.add(member.metric().name(""))) {
        return false;
      }
    }
    return true;
  }

  private static Map<Labels, List<Member>> splitByDistinguishingLabels(
      Map<Labels, List<Member>> undivided, DistinguishingLabels distinguishing) {
    Map<Labels, List<Member>> groups = new LinkedHashMap<>();
    for (List<Member> members : undivided.values()) {
      for (Member member : members) {
        Labels labels = distinguishing.shown(member.metric(), member.naming());
        groups.computeIfAbsent(labels, absent -> new ArrayList<>(1)).add(member.with(labels));
      }
    }
    return groups;
  }

  private static Labels withRequestedLabels(Member member, List<String> requestedLabels) {
    Labels labels = member.labels();
    for (String name : requestedLabels) {
      if (labels.get(name).isEmpty()) {
        labels = labels.with(Labels.of(name, member.naming().value(name)));
      }
    }
    return labels;
  }
}
