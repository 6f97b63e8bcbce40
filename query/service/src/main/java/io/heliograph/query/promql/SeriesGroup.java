package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.promql.series.Labels;
import java.util.List;

/**
 * OTLP series with the same Prometheus labels, ignoring the metric name. Usually one series.
 *
 * @param labels the labels, without the metric name and without labels that only the query requests
 * @param numberLabels all labels if the group is a single gauge or sum series; otherwise empty
 */
record SeriesGroup(Labels labels, List<Member> members, Labels numberLabels) {

  SeriesGroup {
    members = List.copyOf(members);
  }

  /** A group of one gauge or sum series. */
  static SeriesGroup ofNumbers(Labels labels, Member member) {
    Labels all = member.labels().with(Labels.METRIC_NAME, member.metric().name(""));
    return new SeriesGroup(labels, List.of(member), all);
  }

  boolean isOfNumbers() {
    return !numberLabels.equals(Labels.EMPTY);
  }

  /**
   * One series of a group.
   *
   * @param labels the group's labels, plus those that the query requests
   */
  record Member(SelectedSeries series, MetricMatch metric, SeriesNaming naming, Labels labels) {

    Member with(Labels other) {
      return other.equals(labels) ? this : new Member(series, metric, naming, other);
    }
  }
}
