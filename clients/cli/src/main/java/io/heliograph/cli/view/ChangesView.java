package io.heliograph.cli.view;

import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.OperationChange;
import io.heliograph.api.v1.PatternChange;
import io.heliograph.api.v1.SeriesChange;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.Locale;

/** Prints changes, with each value next to its earlier value. */
public final class ChangesView {

  /** Replaces a count or rate whose baseline lacks data. */
  private static final String INCOMPLETE = "n/a";

  private final GetChangesResponse changes;
  private final Page page;

  private ChangesView(GetChangesResponse changes, Page page) {
    this.changes = changes;
    this.page = page;
  }

  public static void print(GetChangesResponse changes, Page page) {
    ChangesView view = new ChangesView(changes, page);
    if (changes.hasRootCause()) {
      RootCauseView.print(changes.getRootCause(), page);
    }
    view.printTotals();
    view.printNotes();
    view.printOperations();
    view.printPatterns();
    view.printSeries();
    TraceListView.print(
        changes.getSlowestTracesSampled() ? "slowest traces of a sample" : "slowest traces",
        changes.getSlowestTracesList(),
        page);
    TraceListView.print("latest failed traces", changes.getFailedTracesList(), page);
  }

  /** Returns whether the response has any data to compare. */
  public static boolean isFound(GetChangesResponse changes) {
    return changes.getMetrics().getSpanCount() > 0
        || changes.getBaselineMetrics().getSpanCount() > 0
        || changes.getPatternsCount() > 0
        || changes.getSeriesCount() > 0;
  }

  private void printTotals() {
    page.title(text(changes.getRange()) + ", before: " + text(changes.getBaseline()) + " UTC");
    SpanTotals now = new SpanTotals(changes.getMetrics(), changes.getRange());
    SpanTotals before = new SpanTotals(changes.getBaselineMetrics(), changes.getBaseline());
    Table table = new Table("ALL SPANS", ">NOW", ">BEFORE");
    table.row(
        "per second", now.rate(), changes.getBaselineIncomplete() ? INCOMPLETE : before.rate());
    table.row("errors", now.errors(), before.errors());
    table.row("p50", now.p50(), before.p50());
    table.row("p99", now.p99(), before.p99());
    page.table(table);
  }

  private static String text(TimeRange range) {
    String start = Formats.timeSeconds(range.getStartUnixNano());
    String end = Formats.timeSeconds(range.getEndUnixNano());
    return start + " to " + (end.startsWith(start.substring(0, 10)) ? end.substring(11) : end);
  }

  private void printNotes() {
    if (changes.getNotesCount() == 0) {
      return;
    }
    int omitted = changes.getOmittedNoteCount();
    page.title(omitted == 0 ? "notes" : "notes, without %d earlier ones".formatted(omitted));
    Table table = new Table("TIME", "SERVICE", "BY", "~TEXT");
    for (Note note : changes.getNotesList()) {
      table.row(
          Formats.timeSeconds(note.getStartUnixNano()),
          Formats.printable(note.getService()),
          Formats.printable(note.getPrincipal()),
          Formats.printable(note.getText()));
    }
    page.table(table);
  }

  private void printOperations() {
    if (changes.getOperationsCount() == 0) {
      return;
    }
    page.title("operations");
    Table table =
        new Table("~OPERATION", ">PER SEC", ">BEFORE", ">ERRORS", ">BEFORE", ">P99", ">BEFORE");
    for (OperationChange operation : changes.getOperationsList()) {
      SpanTotals now = new SpanTotals(operation.getMetrics(), changes.getRange());
      SpanTotals before = new SpanTotals(operation.getBaselineMetrics(), changes.getBaseline());
      table.row(
          Formats.printable(operation.getService() + " " + operation.getName()) + since(operation),
          now.rate(),
          changes.getIncompleteBaselineServicesList().contains(operation.getService())
              ? INCOMPLETE
              : before.rate(),
          now.errors(),
          before.errors(),
          now.p99(),
          before.p99());
    }
    page.table(table);
  }

  private static String since(OperationChange operation) {
    long time = operation.getWorseSinceUnixNano();
    return time == 0 ? "" : ", worse since " + Formats.time(time).substring(11, 16);
  }

  private void printPatterns() {
    if (changes.getPatternsCount() == 0) {
      return;
    }
    page.title("log messages");
    Table table = new Table("+COUNT", ">BEFORE", "SEVERITY", "~MESSAGE");
    for (PatternChange change : changes.getPatternsList()) {
      table.row(
          Long.toString(change.getPattern().getCount()),
          baselineCount(change),
          PatternTable.worst(change.getPattern()),
          Formats.printable(change.getPattern().getTemplate()));
    }
    page.table(table);
  }

  private String baselineCount(PatternChange change) {
    if (changes.getLogBaselineIncomplete()) {
      return INCOMPLETE;
    }
    String absent = changes.getStatistics().hasEstimate() ? "not sampled" : "new";
    return change.getBaselineCount() == 0 ? absent : Long.toString(change.getBaselineCount());
  }

  private void printSeries() {
    if (changes.getSeriesCount() == 0) {
      return;
    }
    double ratio = changes.getSeriesSamplingRatio();
    page.title(
        ratio == 0
            ? "metrics"
            : String.format(
                Locale.ROOT, "metrics, in a sample of %.1f%% of the series", 100 * ratio));
    Table table = new Table("~METRIC", "~OF", ">MEAN", ">BEFORE", ">DEVIATIONS");
    for (SeriesChange change : changes.getSeriesList()) {
      String service = Formats.find(change.getResource().getAttributesList(), "service.name");
      table.row(
          Formats.printable(change.getMetric()),
          (service + " " + Formats.attributes(change.getAttributesList())).strip(),
          Formats.number(change.getMean()),
          Formats.number(change.getBaselineMean()),
          String.format(Locale.ROOT, "%+.1f", change.getScore()));
    }
    page.table(table);
  }
}
