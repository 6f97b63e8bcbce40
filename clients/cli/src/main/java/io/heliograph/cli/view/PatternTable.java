package io.heliograph.cli.view;

import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.api.v1.LogPattern;
import io.heliograph.cli.text.Chart;
import io.heliograph.cli.text.Table;
import io.heliograph.cli.text.Texts;

/** Kinds of log messages, a row each. */
public final class PatternTable {

  /** In how many buckets of time a pattern's records are counted to fit a row. */
  public static final int BUCKETS = 16;

  private PatternTable() {}

  public static Table of(GetLogPatternsResponse answer) {
    Table table = new Table(">COUNT", "WHEN", "WORST", "~MESSAGE");
    for (LogPattern pattern : answer.getPatternsList()) {
      double[] counts =
          pattern.getTimeCountsList().stream()
              .mapToDouble(count -> count == 0 ? Double.NaN : count)
              .toArray();
      table.row(
          Long.toString(pattern.getCount()),
          new Chart(counts).lines(1).getFirst(),
          worst(pattern),
          Texts.printable(pattern.getTemplate()));
    }
    return table;
  }

  /** The highest severity that a record of the pattern has. */
  static String worst(LogPattern pattern) {
    for (int range = pattern.getSeverityCountsCount() - 1; range > 0; range--) {
      if (pattern.getSeverityCounts(range) > 0) {
        return LogLine.severity(range);
      }
    }
    return "";
  }
}
