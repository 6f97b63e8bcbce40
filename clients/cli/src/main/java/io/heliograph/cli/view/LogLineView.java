package io.heliograph.cli.view;

import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Terminal;
import java.util.Locale;
import java.util.Map;

/** Formats log records, one per line. */
public final class LogLineView {

  private static final String[] SEVERITIES = {
    "", "TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"
  };

  private LogLineView() {}

  /** Prints a batch in order, ending each line with the record's ID for use in other commands. */
  public static void printWithIds(LogBatch batch, Page page) {
    for (LogEntry entry : batch.getEntriesList()) {
      String id = "  id=" + Formats.printable(entry.getId());
      page.line(of(batch, entry, page) + id);
    }
  }

  /** Prints a batch in order. */
  public static void print(LogBatch batch, Page page) {
    batch.getEntriesList().forEach(entry -> page.line(of(batch, entry, page)));
  }

  /** Formats a record's time, severity, service, body, attributes and trace ID. */
  public static String of(LogBatch batch, LogEntry entry, Page page) {
    Terminal terminal = page.terminal();
    String service =
        Formats.find(
            batch.getResources(entry.getResourceIndex()).getResource().getAttributesList(),
            "service.name");
    StringBuilder line = new StringBuilder(time(entry.getOrderUnixNano(), terminal));
    line.append(' ').append(coloured(severity(entry), terminal)).append(' ');
    line.append(service).append("  ");
    line.append(
        entry.getSummary().isEmpty()
            ? Formats.value(entry.getBody())
            : Formats.printable(entry.getSummary()));
    if (entry.getAttributesCount() > 0) {
      line.append("  ").append(Formats.attributes(entry.getAttributesList(), page.valueColumns()));
    }
    if (!entry.getTraceId().isEmpty()) {
      line.append("  trace=").append(Formats.printable(entry.getTraceId()));
    }
    return line.toString();
  }

  /**
   * Formats a line from a LogQL query.
   *
   * @param labels the labels of the line's stream
   */
  public static String of(QueriedLine line, Map<String, String> labels, Terminal terminal) {
    String level = line.getMetadataOrDefault("detected_level", "").toUpperCase(Locale.ROOT);
    return time(line.getTimeUnixNano(), terminal)
        + ' '
        + coloured(Formats.printable(level), terminal)
        + ' '
        + Formats.printable(labels.getOrDefault("service_name", ""))
        + "  "
        + Formats.printable(line.getLine());
  }

  /**
   * Formats a time. On a terminal, the year and sub-millisecond digits are omitted to save space.
   */
  private static String time(long unixNanos, Terminal terminal) {
    return terminal.columns() == 0
        ? Formats.time(unixNanos)
        : terminal.faint(Formats.timeMillis(unixNanos).substring("yyyy-".length()));
  }

  private static String coloured(String severity, Terminal terminal) {
    String padded = String.format(Locale.ROOT, "%-5s", severity);
    return switch (severity) {
      case "ERROR", "FATAL" -> terminal.red(padded);
      case "WARN" -> terminal.yellow(padded);
      default -> padded;
    };
  }

  private static String severity(LogEntry entry) {
    int number = Math.max(entry.getSeverityNumber(), entry.getFoundSeverity());
    return number < 1 || number > 24
        ? Formats.printable(entry.getSeverityText())
        : SEVERITIES[(number + 3) / 4];
  }

  /** Returns the name of a severity range. The API numbers them unspecified, trace, ..., fatal. */
  static String severity(int range) {
    return SEVERITIES[range];
  }
}
