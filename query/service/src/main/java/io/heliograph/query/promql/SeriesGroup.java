package io.heliograph.query.promql;

import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.promql.series.Labels;
import java.util.List;

/**
 * OTLP series that have the same labels in Prometheus, names of metrics aside; mostly one.
 *
 * @param labels without a metric's name and without labels that only the query asks for
 */
record SeriesGroup(Labels labels, List<Member> members) {

  SeriesGroup {
    members = List.copyOf(members);
  }

  /**
   * One of them.
   *
   * @param labels of the group, and the labels that the query asks for
   */
  record Member(SelectedSeries series, MetricMatch metric, SeriesNaming naming, Labels labels) {

    Member with(Labels other) {
      return new Member(series, metric, naming, other);
    }
  }
}
