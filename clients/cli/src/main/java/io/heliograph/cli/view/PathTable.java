package io.heliograph.cli.view;

import io.heliograph.api.v1.GetCriticalPathResponse;
import io.heliograph.api.v1.PathShare;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;

/** A table of a trace's critical path, one row per operation. */
public final class PathTable {

  private PathTable() {}

  public static Table of(GetCriticalPathResponse path) {
    long totalNanos = path.getSharesList().stream().mapToLong(PathShare::getNanos).sum();
    Table table = new Table(">SHARE", ">TIME", "~OPERATION");
    for (PathShare share : path.getSharesList()) {
      table.row(
          SpanTotals.percent(share.getNanos(), totalNanos),
          Formats.duration(share.getNanos()),
          Formats.printable(share.getService() + " " + share.getName()));
    }
    return table;
  }
}
