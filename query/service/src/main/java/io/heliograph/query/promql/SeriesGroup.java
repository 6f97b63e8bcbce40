package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.promql.series.Labels;
import java.util.List;

/**
 * OTLP series that have the same labels in Prometheus, names of metrics aside; mostly one.
 *
 * @param labels without a metric's name and without labels that only the query asks for
 * @param numberLabels all labels, if the group is a single series of numbers; else empty
 */
record SeriesGroup(Labels labels, List<Member> members, Labels numberLabels) {

  SeriesGroup {
    members = List.copyOf(members);
  }

  /** A group of one series of numbers. */
  static SeriesGroup ofNumbers(Labels labels, Member member) {
    Labels all = member.labels().with(Labels.METRIC_NAME, member.metric().name(""));
    return new SeriesGroup(labels, List.of(member), all);
  }

  boolean isOfNumbers() {
    return !numberLabels.equals(Labels.EMPTY);
  }

  /**
   * One of them.
   *
   * @param labels of the group, and the labels that the query asks for
   */
  record Member(SelectedSeries series, MetricMatch metric, SeriesNaming naming, Labels labels) {

    Member with(Labels other) {
      return other.equals(labels) ? this : new Member(series, metric, naming, other);
    }
  }
}
