package io.heliograph.cli.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
  private final List<Supplier<Stream<List<String>>>> parts = new ArrayList<>();
  private boolean marksLowerBounds;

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
    List<String> row = List.of(cells);
    rows(() -> Stream.of(row));
  }

  /**
   * Adds rows that are formatted on demand: once to measure the columns, and once to print them.
   * The text of a million points would not fit in the heap.
   */
  public void rows(Supplier<Stream<List<String>>> rows) {
    parts.add(rows);
  }

  private Stream<List<String>> rows() {
    return parts.stream()
        .flatMap(Supplier::get)
        .map(row -> marksLowerBounds ? withLowerBounds(row) : row.subList(0, heads.size()));
  }

  private List<String> withLowerBounds(List<String> row) {
    return IntStream.range(0, heads.size())
        .mapToObj(i -> totals.get(i) ? row.get(i).replaceFirst("^(?=-?\\d)", "≥") : row.get(i))
        .toList();
  }

  /**
   * Marks the totals as lower bounds, if they are from a {@linkplain Completeness partial} result.
   */
  public void markLowerBounds() {
    marksLowerBounds = Completeness.isPartial();
  }

  /** Removes the last column unless a row has a value in it. */
  public Table withoutEmptyLastColumn() {
    if (rows().allMatch(row -> row.getLast().isEmpty())) {
      heads.removeLast();
    }
    return this;
  }

  public boolean isEmpty() {
    return rows().findAny().isEmpty();
  }

  /**
   * Renders the header and the rows.
   *
   * @param columns the maximum line width, or 0 if unlimited
   * @param headerStyle decorates the first line
   */
  public Stream<String> lines(int columns, UnaryOperator<String> headerStyle) {
    int[] widths = new int[heads.size()];
    measure(heads, widths);
    rows().forEach(row -> measure(row, widths));
    if (columns > 0) {
      fit(widths, columns);
    }
    return Stream.concat(
        Stream.of(headerStyle.apply(line(heads, widths))), rows().map(row -> line(row, widths)));
  }

  /** Renders the table in as few bytes as possible: unpadded cells separated by vertical bars. */
  public Stream<String> compactLines() {
    return Stream.concat(Stream.of(heads), rows()).map(row -> String.join("|", row));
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
