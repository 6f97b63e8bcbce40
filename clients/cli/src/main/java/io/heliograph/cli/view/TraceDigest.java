package io.heliograph.cli.view;

import io.heliograph.api.v1.GetCriticalPathResponse;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import io.heliograph.exceptions.ExceptionAttributes;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A short summary of a trace of any size. Immutable.
 *
 * @param rows the spans in waterfall order
 */
public record TraceDigest(List<SpanTree.Row> rows) {

  private static final int MAX_LISTED_SPANS = 10;

  public void print(GetCriticalPathResponse path, Page page) {
    long start = rows.stream().mapToLong(row -> row.span().getStartTimeUnixNano()).min().orElse(0);
    long end = rows.stream().mapToLong(row -> row.span().getEndTimeUnixNano()).max().orElse(0);
    page.line(
        Formats.timeMillis(start)
            + " UTC, "
            + Formats.duration(Math.max(0, end - start))
            + ", "
            + Formats.count(rows.size(), "span")
            + ", "
            + rows.stream().filter(row -> isError(row.span())).count()
            + " with errors");
    page.title("critical path");
    page.table(PathTable.of(path));
    printErrors(start, page);
    printSlowest(start, page);
    page.title("calls");
    new CallTreeDigest(rows, start).print(page);
  }

  /** Prints failed spans, deepest first, because errors start there and propagate upwards. */
  private void printErrors(long start, Page page) {
    List<SpanTree.Row> errors =
        rows.stream()
            .filter(row -> isError(row.span()))
            .sorted(Comparator.comparingInt(SpanTree.Row::depth).reversed())
            .toList();
    if (errors.isEmpty()) {
      return;
    }
    page.title("errors, deepest first");
    Table table = new Table("AT", "DURATION", "SPAN", "SPAN_ID", "MESSAGE");
    for (SpanTree.Row row : errors.subList(0, Math.min(MAX_LISTED_SPANS, errors.size()))) {
      table.row(
          formatOffset(row, start), formatDuration(row), name(row), id(row), errorText(row.span()));
    }
    page.table(table);
    if (errors.size() > MAX_LISTED_SPANS) {
      page.line((errors.size() - MAX_LISTED_SPANS) + " more");
    }
  }

  /** Returns the status message followed by the exceptions. */
  private static String errorText(Span span) {
    StringBuilder reason = new StringBuilder(Formats.printable(span.getStatus().getMessage()));
    for (Span.Event event : span.getEventsList()) {
      if (event.getName().equals("exception")) {
        reason
            .append(reason.isEmpty() ? "" : "; ")
            .append(Formats.find(event.getAttributesList(), ExceptionAttributes.TYPE))
            .append(": ")
            .append(Formats.find(event.getAttributesList(), ExceptionAttributes.MESSAGE));
      }
    }
    return reason.toString();
  }

  private void printSlowest(long start, Page page) {
    long[] selfNanos = SpanSelfTimes.nanos(rows);
    page.title("longest self time");
    Table table = new Table("SELF TIME", "DURATION", "AT", "SPAN", "SPAN_ID");
    IntStream.range(0, selfNanos.length)
        .boxed()
        .sorted(Comparator.comparingLong(row -> -selfNanos[row]))
        .limit(MAX_LISTED_SPANS)
        .forEach(i -> {
          SpanTree.Row row = rows.get(i);
          table.row(
              Formats.duration(selfNanos[i]),
              formatDuration(row),
              formatOffset(row, start),
              name(row),
              id(row));
        });
    page.table(table);
  }

  private static String formatOffset(SpanTree.Row row, long start) {
    return "+" + Formats.duration(Math.max(0, row.span().getStartTimeUnixNano() - start));
  }

  private static String formatDuration(SpanTree.Row row) {
    return Formats.duration(
        Math.max(0, row.span().getEndTimeUnixNano() - row.span().getStartTimeUnixNano()));
  }

  private static String name(SpanTree.Row row) {
    return row.service() + " " + Formats.printable(row.span().getName());
  }

  private static String id(SpanTree.Row row) {
    return HexFormat.of().formatHex(row.span().getSpanId().toByteArray());
  }

  static boolean isError(Span span) {
    return span.getStatus().getCode() == Status.StatusCode.STATUS_CODE_ERROR;
  }
}
