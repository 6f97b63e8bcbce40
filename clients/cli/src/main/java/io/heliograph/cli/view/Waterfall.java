package io.heliograph.cli.view;

import io.heliograph.api.v1.PathSegment;
import io.heliograph.cli.text.Cell;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Terminal;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Draws spans as bars on a common time axis. If a critical path is given, time outside it is drawn
 * as a thin bar.
 */
public final class Waterfall {

  /** The line width if the output is not a terminal. */
  private static final int COLUMNS = 128;

  private static final int MIN_BAR_COLUMNS = 16;
  private static final int MAX_BAR_COLUMNS = 60;

  /** The width of a bar's borders, the duration and the error marker. */
  private static final int OTHER_COLUMNS = 21;

  private final List<SpanTree.Row> rows;
  private final Map<String, List<PathSegment>> path;
  private final long startUnixNanos;
  private final long durationNanos;

  /**
   * @param rows the rows of the span tree; must not be empty
   * @param path the critical path; empty if unknown
   */
  public Waterfall(List<SpanTree.Row> rows, List<PathSegment> path) {
    this.rows = rows;
    this.path = path.stream().collect(Collectors.groupingBy(PathSegment::getSpanId));
    this.startUnixNanos =
        rows.stream().mapToLong(row -> row.span().getStartTimeUnixNano()).min().orElseThrow();
    long end = rows.stream().mapToLong(row -> row.span().getEndTimeUnixNano()).max().orElseThrow();
    this.durationNanos = Math.max(0, end - startUnixNanos);
  }

  /** Returns the earliest start time of any span. */
  public long startUnixNanos() {
    return startUnixNanos;
  }

  public long durationNanos() {
    return durationNanos;
  }

  /** Prints one line per span. */
  public void print(Page page) {
    Terminal terminal = page.terminal();
    int available = (terminal.columns() == 0 ? COLUMNS : terminal.columns()) - OTHER_COLUMNS;
    int barColumns = Math.clamp(available * 2L / 5, MIN_BAR_COLUMNS, MAX_BAR_COLUMNS);
    int nameColumns = Math.max(1, available - barColumns);
    List<String> names = names(terminal.columns() > 0, nameColumns);
    int longest = names.stream().mapToInt(Cell::columns).max().orElse(0);
    int width = Math.min(nameColumns, longest);
    for (int i = 0; i < rows.size(); i++) {
      SpanTree.Row row = rows.get(i);
      String bar = bar(row.span(), barColumns);
      String line = Cell.left(names.get(i), width) + " |";
      page.line(
          isError(row.span())
              ? line
                  + terminal.red(bar)
                  + "| "
                  + duration(row.span())
                  + "  "
                  + terminal.red("error")
              : line + bar + "| " + duration(row.span()));
    }
  }

  private static String duration(Span span) {
    return Formats.duration(Math.max(0, span.getEndTimeUnixNano() - span.getStartTimeUnixNano()));
  }

  /**
   * Returns the span names, indented by depth. Indentation is capped so that names stay visible.
   *
   * @param omitsRepeatedService whether to show the service only if it differs from the caller's
   */
  private List<String> names(boolean omitsRepeatedService, int columns) {
    List<String> names = new ArrayList<>();
    List<String> callers = new ArrayList<>();
    for (SpanTree.Row row : rows) {
      callers.subList(row.depth(), callers.size()).clear();
      boolean isSameService = !callers.isEmpty() && callers.getLast().equals(row.service());
      callers.add(row.service());
      names.add(
          "  ".repeat(Math.min(columns / 4, row.depth()))
              + (omitsRepeatedService && isSameService ? "" : row.service() + " ")
              + Formats.printable(row.span().getName()));
    }
    return names;
  }

  private String bar(Span span, int columns) {
    char[] bar = new char[columns];
    Arrays.fill(bar, ' ');
    char mark = isError(span) ? '#' : '=';
    draw(bar, span.getStartTimeUnixNano(), span.getEndTimeUnixNano(), path.isEmpty() ? mark : '-');
    String id = HexFormat.of().formatHex(span.getSpanId().toByteArray());
    for (PathSegment segment : path.getOrDefault(id, List.of())) {
      draw(bar, segment.getStartUnixNano(), segment.getEndUnixNano(), mark);
    }
    return new String(bar);
  }

  /** Draws an interval, at least one column wide. */
  private void draw(char[] bar, long start, long end, char mark) {
    int from = Math.min(column(start, bar.length), bar.length - 1);
    int to = Math.clamp(column(end, bar.length), from + 1, bar.length);
    Arrays.fill(bar, from, to, mark);
  }

  private int column(long unixNanos, int columns) {
    double share = (double) (unixNanos - startUnixNanos) / Math.max(1, durationNanos);
    return (int) Math.clamp(share * columns, 0, columns);
  }

  static boolean isError(Span span) {
    return span.getStatus().getCode() == Status.StatusCode.STATUS_CODE_ERROR;
  }
}
