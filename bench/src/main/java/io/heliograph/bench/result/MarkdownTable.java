package io.heliograph.bench.result;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A section as a Markdown table: a row for each measure, a column for each subject. */
final class MarkdownTable {

  /** A row's key. The same measure in another unit gets a separate row, except for a ratio. */
  private record Row(String measure, String unit) {}

  private final Set<String> subjects = new LinkedHashSet<>();
  private final Map<Row, Map<String, Figure>> rows = new LinkedHashMap<>();

  private MarkdownTable(List<Figure> figures) {
    for (Figure figure : figures) {
      subjects.add(figure.subject());
      rows.computeIfAbsent(rowOf(figure), row -> new LinkedHashMap<>())
          .put(figure.subject(), figure);
    }
  }

  private Row rowOf(Figure figure) {
    return rows.keySet().stream()
        .filter(row -> isRatio(figure) && row.measure().equals(figure.measure()))
        .findFirst()
        .orElseGet(() -> new Row(figure.measure(), figure.unit()));
  }

  private static boolean isRatio(Figure figure) {
    return figure.unit().equals(Figure.RATIO) && !Double.isNaN(figure.value());
  }

  static String of(List<Figure> figures) {
    return new MarkdownTable(figures).text();
  }

  private String text() {
    StringBuilder text = new StringBuilder("| measure | unit |");
    subjects.forEach(subject -> text.append(' ').append(subject).append(" |"));
    text.append(" target |\n|---|---|").append("---:|".repeat(subjects.size())).append("---|\n");
    rows.forEach((row, figures) -> {
      text.append("| ").append(row.measure()).append(" | ").append(row.unit()).append(" |");
      for (String subject : subjects) {
        Figure figure = figures.get(subject);
        text.append(' ').append(figure == null ? "" : cell(figure)).append(" |");
      }
      text.append(' ').append(target(figures)).append(" |\n");
    });
    return text.toString();
  }

  private static String target(Map<String, Figure> figures) {
    return figures.values().stream()
        .map(Figure::target)
        .filter(target -> !target.isEmpty())
        .findFirst()
        .orElse("");
  }

  private static String cell(Figure figure) {
    return number(figure.value()) + (isRatio(figure) ? Figure.RATIO : "");
  }

  /** Formats a number with three significant digits, without rounding the integer part. */
  static String number(double value) {
    if (Double.isNaN(value)) {
      return "n/a";
    }
    double size = Math.abs(value);
    String format = size >= 100 || size == 0 ? "%,.0f" : size >= 10 ? "%.1f" : "%.3g";
    return String.format(Locale.ROOT, format, value);
  }
}
