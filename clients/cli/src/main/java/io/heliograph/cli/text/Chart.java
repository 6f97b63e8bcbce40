package io.heliograph.cli.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Values as bars of a terminal's block characters, an eighth of a line being the least step. The
 * least value has the lowest bar, so that small changes of large values are seen. Immutable.
 */
public final class Chart {

  private static final int STEPS = 8;

  /** A bar of one to eight eighths of a line. */
  private static final String BARS = "▁▂▃▄▅▆▇█";

  private final double[] values;

  /**
   * @param values from left to right; NaN where there is none; belongs to the chart from now on
   */
  public Chart(double[] values) {
    this.values = values;
  }

  /** From left to right. */
  public DoubleStream values() {
    return Arrays.stream(values);
  }

  /** The least and the greatest value; not finite where there is none. */
  public DoubleSummaryStatistics range() {
    return Arrays.stream(values).filter(Double::isFinite).summaryStatistics();
  }

  /** In so many lines, the top one first. */
  public List<String> lines(int height) {
    DoubleSummaryStatistics range = range();
    int[] eighths = new int[values.length];
    for (int i = 0; i < values.length; i++) {
      eighths[i] = eighths(values[i], range, height * STEPS);
    }
    List<String> lines = new ArrayList<>();
    for (int line = height - 1; line >= 0; line--) {
      StringBuilder text = new StringBuilder();
      for (int bar : eighths) {
        int here = Math.clamp(bar - (long) line * STEPS, 0, STEPS);
        text.append(here == 0 ? ' ' : BARS.charAt(here - 1));
      }
      lines.add(text.toString());
    }
    return lines;
  }

  /** 0 for a value that isn't there. */
  private static int eighths(double value, DoubleSummaryStatistics range, int most) {
    if (!Double.isFinite(value)) {
      return 0;
    }
    double span = range.getMax() - range.getMin();
    return span == 0 ? 1 : 1 + (int) Math.round((value - range.getMin()) / span * (most - 1));
  }

  /**
   * The same in fewer columns, each with the greatest of its values, so that no peak is lost.
   *
   * @param columns at most
   */
  public Chart fitted(int columns) {
    if (values.length <= columns) {
      return this;
    }
    double[] fewer = new double[columns];
    Arrays.fill(fewer, Double.NaN);
    for (int i = 0; i < values.length; i++) {
      int column = (int) ((long) i * columns / values.length);
      if (Double.isNaN(fewer[column]) || values[i] > fewer[column]) {
        fewer[column] = values[i];
      }
    }
    return new Chart(fewer);
  }
}
