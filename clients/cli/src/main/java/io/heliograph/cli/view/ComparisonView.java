package io.heliograph.cli.view;

import io.heliograph.api.v1.CallTotals;
import io.heliograph.api.v1.CompareTracesResponse;
import io.heliograph.api.v1.ComparedCall;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.Locale;

/** Prints a trace's calls next to those of other traces. */
public final class ComparisonView {

  /** Limits indentation so that the names of deep calls remain visible. */
  private static final int MAX_INDENT = 12;

  private ComparisonView() {}

  public static void print(CompareTracesResponse response, Page page) {
    page.line("this trace compared with " + Formats.count(response.getTraceCount(), "other"));
    Table table =
        new Table("~CALL", ">SPANS", ">OTHERS", ">ERR", ">OTHERS", ">TIME", ">OTHERS", ">MORE");
    for (ComparedCall call : response.getCallsList()) {
      CallTotals trace = call.getTrace();
      CallTotals others = call.getOthers();
      table.row(
          "  ".repeat(Math.min(MAX_INDENT, call.getDepth()))
              + Formats.printable(call.getService() + " " + call.getName()),
          count(trace.getSpanCount()),
          count(others.getSpanCount()),
          count(trace.getErrorCount()),
          count(others.getErrorCount()),
          duration(trace),
          duration(others),
          signedDuration(trace.getDurationNanos() - others.getDurationNanos()));
    }
    page.table(table);
  }

  /** Formats a count, which may be fractional because it is a mean over several traces. */
  private static String count(double count) {
    return count == Math.rint(count)
        ? Long.toString((long) count)
        : String.format(Locale.ROOT, "%.1f", count);
  }

  private static String duration(CallTotals totals) {
    return totals.getSpanCount() == 0 ? "" : Formats.duration((long) totals.getDurationNanos());
  }

  private static String signedDuration(double nanos) {
    return (nanos < 0 ? "-" : "+") + Formats.duration((long) Math.abs(nanos));
  }
}
