package io.heliograph.cli.view;

import io.heliograph.api.v1.ListMetricsResponse;
import io.heliograph.api.v1.Metric;
import io.heliograph.cli.text.Table;
import io.heliograph.cli.text.Terminal;
import io.heliograph.cli.text.Texts;

/** A table of metrics, one row per metric. */
public final class MetricTable {

  private MetricTable() {}

  public static Table of(ListMetricsResponse answer, Terminal terminal) {
    return terminal.isNarrow() ? narrow(answer) : wide(answer);
  }

  /** Omits the last point's time and the description, to fit a narrow terminal. */
  private static Table narrow(ListMetricsResponse answer) {
    Table table = new Table("~METRIC", "~TYPE", "~UNIT", ">SERIES");
    for (Metric metric : answer.getMetricsList()) {
      table.row(
          Texts.printable(metric.getName()),
          Texts.printable(metric.getType()),
          Texts.printable(metric.getUnit()),
          Long.toString(metric.getSeriesCount()));
    }
    return table;
  }

  private static Table wide(ListMetricsResponse answer) {
    Table table =
        new Table("~METRIC", "TYPE", "~UNIT", ">SERIES", "LAST POINT, UTC", "~DESCRIPTION");
    for (Metric metric : answer.getMetricsList()) {
      table.row(
          Texts.printable(metric.getName()),
          Texts.printable(metric.getType()),
          Texts.printable(metric.getUnit()),
          Long.toString(metric.getSeriesCount()),
          Texts.timeSeconds(metric.getLastTimeUnixNano()),
          Texts.printable(metric.getDescription()));
    }
    return table;
  }
}
