package io.heliograph.query;

import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TraceMetricSeries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Counts the confidence intervals of estimates that contain the exact value. */
final class Coverage {

  /** One value of a response. */
  record Point(List<?> labels, long timeUnixNano) {}

  private final List<Double> errors = new ArrayList<>();
  private final List<Double> widths = new ArrayList<>();
  private int containing;

  static Map<Point, Double> values(QueryTraceMetricsResponse response) {
    Map<Point, Double> values = new HashMap<>();
    for (TraceMetricSeries series : response.getSeriesList()) {
      for (int i = 0; i < series.getValuesCount(); i++) {
        values.put(
            new Point(series.getLabelsList(), series.getTimesUnixNano(i)), series.getValues(i));
      }
    }
    return values;
  }

  /** Skips the values that an operator has removed from the exact result. */
  void add(QueryTraceMetricsResponse estimate, QueryTraceMetricsResponse exact) {
    Map<Point, Double> expected = values(exact);
    for (TraceMetricSeries series : estimate.getSeriesList()) {
      for (int i = 0; i < series.getValuesCount(); i++) {
        Double value = expected.get(new Point(series.getLabelsList(), series.getTimesUnixNano(i)));
        if (value != null) {
          double lower = series.getConfidence().getLower(i);
          double upper = series.getConfidence().getUpper(i);
          double rounding = 1e-9 * Math.abs(value);
          containing += lower - rounding <= value && value <= upper + rounding ? 1 : 0;
          errors.add(Math.abs(series.getValues(i) / value - 1));
          widths.add((upper - lower) / Math.abs(value));
        }
      }
    }
  }

  int intervals() {
    return errors.size();
  }

  double share() {
    return (double) containing / intervals();
  }

  /** Relative to the exact value. */
  double medianWidth() {
    return median(widths);
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().skip(values.size() / 2).findFirst().orElse(Double.NaN);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%.1f %% of %d intervals, %d finite, median error %.2f, median width %.2f",
        100 * share(),
        intervals(),
        widths.stream().filter(Double::isFinite).count(),
        median(errors),
        medianWidth());
  }
}
