package io.heliograph.bench.result;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Draws one small chart per measure, with store size on a logarithmic axis and values on an axis
 * that starts at 0. The SVG supports light and dark themes. Confined to one thread.
 */
public final class GrowthChart {

  private static final int COLUMNS = 3;
  private static final int CELL_WIDTH = 306;
  private static final int CELL_HEIGHT = 130;
  private static final int HEAD_HEIGHT = 34;

  /** The left end of the lines, within a cell. */
  private static final int LEFT = 24;

  private static final int RIGHT = 272;
  private static final int TOP = 42;
  private static final int BOTTOM = 96;

  private static final String STYLE =
      """
      <style>
        text { font: 11px system-ui, sans-serif; fill: #333; text-anchor: middle }
        .head { font-size: 15px; text-anchor: start }
        .name { text-anchor: start }
        .size { fill: #777 }
        line { stroke: #bbb }
        polyline { stroke: #2468b4; stroke-width: 2; fill: none }
        circle { fill: #2468b4 }
        @media (prefers-color-scheme: dark) {
          text { fill: #ddd }
          .size { fill: #999 }
          line { stroke: #555 }
          polyline { stroke: #6cb0f5 }
          circle { fill: #6cb0f5 }
        }
      </style>
      """;

  private final ToDoubleFunction<String> sizeOf;
  private final StringBuilder body = new StringBuilder();
  private int height;

  private GrowthChart(ToDoubleFunction<String> sizeOf) {
    this.sizeOf = sizeOf;
  }

  /**
   * Draws the sections' figures, omitting measures that are always 0.
   *
   * @param sizeOf returns the positive size that a subject represents
   */
  public static String svg(List<Section> sections, ToDoubleFunction<String> sizeOf) {
    GrowthChart chart = new GrowthChart(sizeOf);
    sections.forEach(chart::section);
    return String.format(
            Locale.ROOT,
            "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\">%n",
            COLUMNS * CELL_WIDTH,
            chart.height)
        + STYLE
        + chart.body
        + "</svg>\n";
  }

  private void section(Section section) {
    Map<String, List<Figure>> measures = new LinkedHashMap<>();
    Set<String> drawn =
        section.figures().stream()
            .filter(figure -> figure.value() > 0)
            .map(Figure::measure)
            .collect(Collectors.toSet());
    for (Figure figure : section.figures()) {
      if (drawn.contains(figure.measure()) && !Double.isNaN(figure.value())) {
        measures
            .computeIfAbsent(figure.measure() + ", " + figure.unit(), name -> new ArrayList<>())
            .add(figure);
      }
    }
    text("head", 0, height + HEAD_HEIGHT / 2.0, section.title());
    height += HEAD_HEIGHT;
    int cell = 0;
    for (Map.Entry<String, List<Figure>> measure : measures.entrySet()) {
      int x = cell % COLUMNS * CELL_WIDTH;
      measure(x, height + cell / COLUMNS * CELL_HEIGHT, measure.getKey(), measure.getValue());
      cell++;
    }
    height += Math.ceilDiv(cell, COLUMNS) * CELL_HEIGHT;
  }

  private void measure(int x, int y, String name, List<Figure> figures) {
    double maxValue = figures.stream().mapToDouble(Figure::value).max().orElse(0);
    double first = sizeOf.applyAsDouble(figures.getFirst().subject());
    double decades = Math.log10(sizeOf.applyAsDouble(figures.getLast().subject()) / first);
    text("name", x, y + 14.0, name);
    axis(x, y + BOTTOM);
    StringBuilder points = new StringBuilder();
    for (Figure figure : figures) {
      double decade = Math.log10(sizeOf.applyAsDouble(figure.subject()) / first);
      double pointX = x + LEFT + (decades == 0 ? 0 : decade / decades * (RIGHT - LEFT));
      double pointY = y + BOTTOM - (maxValue == 0 ? 0 : figure.value() / maxValue * (BOTTOM - TOP));
      points.append(number(pointX)).append(',').append(number(pointY)).append(' ');
      point(pointX, pointY);
      text("value", pointX, pointY - 7, MarkdownTable.number(figure.value()));
      text("size", pointX, y + BOTTOM + 14.0, figure.subject());
    }
    body.append("<polyline points=\"").append(points.toString().strip()).append("\"/>\n");
  }

  private void axis(int x, int y) {
    body.append(
        String.format(
            Locale.ROOT,
            "<line x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\"/>%n",
            x,
            y,
            x + LEFT + RIGHT,
            y));
  }

  private void point(double x, double y) {
    body.append(String.format(Locale.ROOT, "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3\"/>%n", x, y));
  }

  private void text(String kind, double x, double y, String text) {
    String escaped = text.replace("&", "&amp;").replace("<", "&lt;");
    body.append(
        String.format(
            Locale.ROOT,
            "<text class=\"%s\" x=\"%.1f\" y=\"%.1f\">%s</text>%n",
            kind,
            x,
            y,
            escaped));
  }

  private static String number(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }
}
