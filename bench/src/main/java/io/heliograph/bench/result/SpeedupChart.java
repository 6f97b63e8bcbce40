package io.heliograph.bench.result;

import com.google.common.math.DoubleMath;
import com.google.common.xml.XmlEscapers;
import java.util.List;
import java.util.Map;

/** Draws speedups as dots on a logarithmic axis, in colors for light and dark backgrounds. */
final class SpeedupChart {

  private static final int WIDTH = 720;
  private static final int ROW_HEIGHT = 36;
  private static final int TOP = 30;
  private static final int PARITY_X = 390;
  private static final int PIXELS_PER_DOUBLING = 95;

  /** The outer ticks also take all values beyond them. */
  private static final List<String> TICKS =
      List.of("≤ 1/8", "1/4", "1/2", "same speed", "2x", "4x", "≥ 8x");

  private static final int DOUBLINGS_MAX = TICKS.size() / 2;

  private SpeedupChart() {}

  /**
   * @param rows the speedups of queries, by the label of their row
   */
  static String svg(Map<String, List<Figure>> rows) {
    int bottom = TOP + rows.size() * ROW_HEIGHT;
    StringBuilder svg = new StringBuilder();
    svg.append(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%s' height='%s' font-family='sans-serif' font-size='13' text-anchor='middle' fill='#768390'>\n"
            .formatted(WIDTH, bottom + TOP));
    svg.append(
        text(
            PARITY_X,
            TOP / 2,
            "First execution of each query against the fastest peer; right is faster"));
    for (int doublings = -DOUBLINGS_MAX; doublings <= DOUBLINGS_MAX; doublings++) {
      svg.append(
          "<path d='M%s %sV%s' stroke='#768390' opacity='%s'/>\n"
              .formatted(x(doublings), TOP, bottom, doublings == 0 ? 1 : 0.25));
      svg.append(text(x(doublings), bottom + ROW_HEIGHT / 2, TICKS.get(doublings + DOUBLINGS_MAX)));
    }
    int y = TOP + ROW_HEIGHT / 2;
    for (Map.Entry<String, List<Figure>> row : rows.entrySet()) {
      svg.append(text(x(-DOUBLINGS_MAX) / 2, y, row.getKey()));
      for (Figure speedup : row.getValue()) {
        svg.append(dot(speedup, y));
      }
      y += ROW_HEIGHT;
    }
    return svg.append("</svg>\n").toString();
  }

  private static String dot(Figure speedup, int y) {
    return "<circle cx='%s' cy='%s' r='7' fill='%s' opacity='0.75'><title>%s</title></circle>\n"
        .formatted(
            x(DoubleMath.log2(speedup.value())),
            y,
            speedup.value() < 1 ? "#e0823d" : "#4184e4",
            XmlEscapers.xmlContentEscaper().escape(speedup.measure()));
  }

  private static long x(double doublings) {
    return PARITY_X
        + Math.round(PIXELS_PER_DOUBLING * Math.clamp(doublings, -DOUBLINGS_MAX, DOUBLINGS_MAX));
  }

  private static String text(long x, int y, String text) {
    return "<text x='%s' y='%s' dy='4'>%s</text>\n".formatted(x, y, text);
  }
}
