package io.heliograph.cli.view;

import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.api.v1.LogPattern;
import io.heliograph.cli.text.Chart;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;

/** A table of log patterns, one row per pattern. */
public final class PatternTable {

  /** The number of time buckets in a pattern's histogram, chosen to fit in a row. */
  public static final int BUCKETS = 16;

  private PatternTable() {}

  public static Listing of(GetLogPatternsResponse response) {
    Listing list = new Listing("patterns", "+COUNT", "WHEN", "SEVERITY", "~MESSAGE");
    for (LogPattern pattern : response.getPatternsList()) {
      list.row(
          Long.toString(pattern.getCount()),
          Chart.trend(pattern.getTimeCountsList(), BUCKETS),
          worst(pattern),
          Formats.printable(pattern.getTemplate()));
    }
    return list.withTotal(response.getKinds());
  }

  /** Returns the highest severity among the pattern's records. */
  static String worst(LogPattern pattern) {
    for (int range = pattern.getSeverityCountsCount() - 1; range > 0; range--) {
      if (pattern.getSeverityCounts(range) > 0) {
        return LogLineView.severity(range);
      }
    }
    return "";
  }
}
