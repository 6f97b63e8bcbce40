package io.heliograph.cli.backtest;

import java.util.List;

/** Renders a backtest's tables as a self-contained HTML page. */
final class QualityPage {

  private static final String HEAD =
      """
      <!doctype html>
      <html lang="en">
      <meta charset="utf-8">
      <meta name="viewport" content="width=device-width">
      <title>Backtest</title>
      <style>
      :root { color-scheme: light dark; font: 16px/1.5 system-ui, sans-serif; }
      body { max-width: 60rem; margin: 2rem auto; padding: 0 1rem; }
      table { border-collapse: collapse; margin: 1rem 0 2rem; }
      th, td { padding: .3rem .8rem; text-align: right; border-bottom: 1px solid #8884; }
      th:first-child, td:first-child { text-align: left; padding-left: 0; }
      </style>
      <h1>Backtest</h1>
      """;

  private QualityPage() {}

  static String of(String summary, QualityTables tables, String note) {
    StringBuilder page = new StringBuilder(HEAD);
    page.append("<p>").append(escaped(summary)).append("</p>\n");
    table(page, tables.faultHeads(), tables.faults());
    table(page, tables.serviceHeads(), tables.services());
    page.append("<p>").append(escaped(note)).append("</p>\n");
    return page.append("</html>\n").toString();
  }

  private static void table(StringBuilder page, List<String> heads, List<List<String>> rows) {
    page.append("<table>\n");
    row(page, "th", heads);
    rows.forEach(row -> row(page, "td", row));
    page.append("</table>\n");
  }

  private static void row(StringBuilder page, String tag, List<String> cells) {
    page.append("<tr>");
    for (String cell : cells) {
      page.append('<').append(tag).append('>').append(escaped(cell));
      page.append("</").append(tag).append('>');
    }
    page.append("</tr>\n");
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;");
  }
}
