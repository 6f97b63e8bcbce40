package io.heliograph.cli.view;

import io.heliograph.api.v1.ClockOffset;
import io.heliograph.api.v1.ClockWindow;
import io.heliograph.api.v1.ListClockOffsetsResponse;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.Locale;

/** Tables of clock offsets. */
public final class ClockTables {

  private ClockTables() {}

  /** Prints one row per pair of hosts, and then the details of those that need an explanation. */
  public static void print(ListClockOffsetsResponse response, Page page) {
    Listing list =
        new Listing("pairs of hosts", "~HOST", "~PEER", "STATE", "PEER MINUS HOST", "+CALLS");
    for (ClockOffset offset : response.getOffsetsList()) {
      // The server returns the worst pairs first.
      list.row(
          name(offset.getHost(), offset.getHostCluster()),
          name(offset.getPeer(), offset.getPeerCluster()),
          offset.getState().name().replace("STATE_", "").replace('_', ' ').toLowerCase(Locale.ROOT),
          Formats.printable(offset.getBoundText()),
          Long.toString(offset.getCallCount()));
    }
    page.list(list.withTotal(response.getTotalCount()));
    for (ClockOffset offset : response.getOffsetsList()) {
      if (offset.getState() != ClockOffset.State.STATE_CONSISTENT
          || response.getOffsetsCount() == 1
          || offset.getWindowsCount() > 0) {
        details(offset, page);
      }
    }
  }

  /** A notice about the calls that could not be used. */
  public static String unused(ListClockOffsetsResponse response) {
    return "%d calls were not used, because a resource has no host.name or k8s.node.name"
        .formatted(response.getCallsWithoutHost());
  }

  private static void details(ClockOffset offset, Page page) {
    page.title(Formats.printable(offset.getHost() + " and " + offset.getPeer()));
    page.line(Formats.printable(offset.getSummary()));
    if (!offset.getTraceId().isEmpty()) {
      page.line("trace: " + Formats.printable(offset.getTraceId()));
    }
    Table windows = new Table("FROM", ">MIN NS", ">MAX NS", "+CALLS", "NOTE");
    for (ClockWindow window : offset.getWindowsList()) {
      windows.row(
          Formats.timeSeconds(window.getRange().getStartUnixNano()),
          window.hasMinNanos() ? Long.toString(window.getMinNanos()) : "",
          window.hasMaxNanos() ? Long.toString(window.getMaxNanos()) : "",
          Long.toString(window.getCallCount()),
          window.getContradictory() ? "contradictory" : "");
    }
    if (!windows.isEmpty()) {
      page.table(windows);
    }
  }

  private static String name(String host, String cluster) {
    return Formats.printable(host + (cluster.isEmpty() ? "" : " (" + cluster + ")"));
  }
}
