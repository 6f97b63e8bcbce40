package io.heliograph.cli.view;

import io.heliograph.api.message.KeyValues;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.exceptions.ExceptionAttributes;
import io.heliograph.exceptions.StackTrace;
import io.heliograph.exceptions.Symbols;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the exceptions of a trace's spans and log records. The deepest span comes first, because
 * errors propagate upwards. An exception that was recorded several times is printed once. Confined
 * to one thread.
 */
public final class ExceptionsView {

  private static final int EXCEPTIONS_SHOWN = 10;
  private static final int ORIGINS_SHOWN = 3;

  /**
   * @param heading the type and the message
   * @param stackTrace the stack trace as it was sent; may be empty
   */
  private record Recorded(String heading, String stackTrace) {}

  /** The spans and log records that recorded each exception. */
  private final Map<Recorded, Set<String>> origins = new LinkedHashMap<>();

  public ExceptionsView(CorrelatedTrace trace) {
    SpanTree.rows(trace.spans()).stream()
        .sorted(Comparator.comparingInt(SpanTree.Row::depth).reversed())
        .forEach(this::add);
    trace.logs().forEach(this::add);
  }

  private void add(SpanTree.Row row) {
    String origin = row.service() + " " + Formats.printable(row.span().getName());
    add(row.span().getAttributesList(), origin);
    for (Span.Event event : row.span().getEventsList()) {
      add(event.getAttributesList(), origin);
    }
  }

  private void add(LogBatch batch) {
    for (LogEntry entry : batch.getEntriesList()) {
      List<KeyValue> resource =
          batch.getResources(entry.getResourceIndex()).getResource().getAttributesList();
      add(entry.getAttributesList(), Formats.find(resource, "service.name") + " log record");
    }
  }

  private void add(List<KeyValue> attributes, String origin) {
    String heading =
        Stream.of(
                Symbols.readableType(KeyValues.find(attributes, ExceptionAttributes.TYPE)),
                KeyValues.find(attributes, ExceptionAttributes.MESSAGE))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(": "));
    String stackTrace = KeyValues.find(attributes, ExceptionAttributes.STACK_TRACE);
    if (!heading.isEmpty() || !stackTrace.isEmpty()) {
      origins
          .computeIfAbsent(new Recorded(heading, stackTrace), _ -> new LinkedHashSet<>())
          .add(origin);
    }
  }

  /**
   * @param isRaw whether to print all exceptions, with their stack traces as they were sent
   */
  public void print(boolean isRaw, Page page) {
    int shown = isRaw ? origins.size() : Math.min(EXCEPTIONS_SHOWN, origins.size());
    origins.entrySet().stream()
        .limit(shown)
        .forEach(entry -> {
          page.title("exception in " + names(entry.getValue()));
          lines(entry.getKey(), isRaw, page).forEach(page::line);
        });
    if (shown < origins.size()) {
      page.line(
          Formats.count(origins.size() - shown, "more exception") + "; use --raw-stack-traces");
    }
  }

  private static String names(Set<String> origins) {
    String names = origins.stream().limit(ORIGINS_SHOWN).collect(Collectors.joining(", "));
    int others = origins.size() - ORIGINS_SHOWN;
    return others > 0 ? names + " and " + others + " more" : names;
  }

  /** Formats one exception, root cause first. */
  static List<String> lines(String heading, String stackTrace, Page page) {
    return lines(new Recorded(heading, stackTrace), false, page);
  }

  private static List<String> lines(Recorded exception, boolean isRaw, Page page) {
    if (isRaw) {
      return rawLines(exception);
    }
    return StackTrace.parse(exception.stackTrace())
        .map(trace -> StackTraceLines.of(trace.readable(), exception.heading(), page.terminal()))
        .orElseGet(() -> rawLines(exception));
  }

  private static List<String> rawLines(Recorded exception) {
    String text =
        exception.stackTrace().contains(exception.heading())
            ? exception.stackTrace()
            : exception.heading() + "\n" + exception.stackTrace();
    return text.lines().map(line -> Formats.printable(line.replace("\t", "    "))).toList();
  }
}
