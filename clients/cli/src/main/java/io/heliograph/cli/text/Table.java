package io.heliograph.cli.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A text table whose columns are as wide as their widest cell. Numbers are right-aligned. On a
 * terminal, text columns are truncated, widest first, until the rows fit.
 */
public final class Table {

  private static final String GAP = "  ";

  /** Columns are not truncated below this width, because they would become unreadable. */
  private static final int MIN_CUT_COLUMNS = 8;

  private final List<String> heads;
  private final List<Boolean> rightAligned;
  private final List<Boolean> cuttable;
  private final List<Boolean> totals;
  private final List<List<String>> rows = new ArrayList<>();

  /**
   * @param heads the column headers; the prefix {@code >} right-aligns a column, {@code +} also
   *     says that it has totals, and the prefix {@code ~} allows truncating it
   */
  public Table(String... heads) {
    this.heads = new ArrayList<>();
    this.rightAligned = new ArrayList<>();
    this.cuttable = new ArrayList<>();
    this.totals = new ArrayList<>();
    for (String head : heads) {
      this.rightAligned.add(head.startsWith(">") || head.startsWith("+"));
      this.totals.add(head.startsWith("+"));
      this.cuttable.add(head.startsWith("~"));
      this.heads.add(head.replaceFirst("^[>+~]", ""));
    }
  }

  /** Adds a row with a cell for each column. */
  public void row(String... cells) {
    rows.add(List.of(cells));
  }

  /**
   * Marks the totals as lower bounds, if they are from a {@linkplain Completeness partial} result.
   */
  public void markLowerBounds() {
    if (Completeness.isPartial()) {
      rows.replaceAll(row ->
          IntStream.range(0, row.size())
              .mapToObj(
                  i -> totals.get(i) ? row.get(i).replaceFirst("^(?=-?\\d)", "≥") : row.get(i))
              .toList());
    }
  }

  /** Removes the last column unless a row has a value in it. */
  public Table withoutEmptyLastColumn() {
    if (rows.stream().allMatch(row -> row.getLast().isEmpty())) {
      heads.removeLast();
      rows.replaceAll(row -> row.subList(0, heads.size()));
    }
    return this;
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /**
   * Renders the header and the rows.
   *
   * @param columns the maximum line width, or 0 if unlimited
   */
  public List<String> lines(int columns) {
    int[] widths = new int[heads.size()];
    measure(heads, widths);
    rows.forEach(row -> measure(row, widths));
    if (columns > 0) {
      fit(widths, columns);
    }
    List<String> lines = new ArrayList<>();
    lines.add(line(heads, widths));
    rows.forEach(row -> lines.add(line(row, widths)));
    return lines;
  }

  /** Renders the table in as few bytes as possible: unpadded cells separated by vertical bars. */
  public List<String> compactLines() {
    List<String> lines = new ArrayList<>();
    lines.add(String.join("|", heads));
    rows.forEach(row -> lines.add(String.join("|", row)));
    return lines;
  }

  private static void measure(List<String> cells, int[] widths) {
    for (int i = 0; i < widths.length; i++) {
      widths[i] = Math.max(widths[i], Cell.columns(cells.get(i)));
    }
  }

  private void fit(int[] widths, int columns) {
    int excess = Arrays.stream(widths).sum() + GAP.length() * (widths.length - 1) - columns;
    for (; excess > 0; excess--) {
      int widest = -1;
      for (int i = 0; i < widths.length; i++) {
        if (cuttable.get(i) && (widest < 0 || widths[i] > widths[widest])) {
          widest = i;
        }
      }
      if (widest < 0 || widths[widest] <= MIN_CUT_COLUMNS) {
        return;
      }
      widths[widest]--;
    }
  }

  private String line(List<String> cells, int[] widths) {
    List<String> fitted = new ArrayList<>();
    for (int i = 0; i < widths.length; i++) {
      fitted.add(
          rightAligned.get(i)
              ? Cell.right(cells.get(i), widths[i])
              : Cell.left(cells.get(i), widths[i]));
    }
    return String.join(GAP, fitted).stripTrailing();
  }
}
