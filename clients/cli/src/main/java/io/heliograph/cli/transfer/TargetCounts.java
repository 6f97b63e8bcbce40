package io.heliograph.cli.transfer;

import io.heliograph.api.v1.ExportSelection;
import io.heliograph.api.v1.ExportSignal;
import io.heliograph.api.v1.PlanExportRequest;
import io.heliograph.api.v1.PlanExportResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.WarningKind;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Set;

/** Counts the items that the target of an import has stored, without query limits. Thread-safe. */
public record TargetCounts(HeliographClient client) {
  /** The warnings about data that is gone for good: gaps in the ingest log, and thinned ranges. */
  private static final Set<WarningKind> NOT_STORED =
      Set.of(WarningKind.WARNING_KIND_DATA_LOST, WarningKind.WARNING_KIND_THINNED);

  /**
   * Counts all acknowledged items that match.
   *
   * @param query as in {@link ExportSelection#getQuery}; empty for all items
   * @throws TransferException if the target cannot read all its data in the range
   */
  public long count(ExportSignal signal, String query, TimeRange range) {
    PlanExportResponse plan =
        client
            .exportService()
            .planExport(
                PlanExportRequest.newBuilder()
                    .setSelection(
                        ExportSelection.newBuilder()
                            .setSignal(signal)
                            .setQuery(query)
                            .setRange(range))
                    .setSliceItems(Integer.MAX_VALUE)
                    .build());
    requireAllStored(plan.getStatistics());
    return plan.getItemCount();
  }

  /**
   * Whether all warnings are about data that the server does not have, so that a retry cannot help.
   */
  static boolean isPermanent(QueryStatistics statistics) {
    return statistics.getWarningsList().stream()
        .map(text -> statistics.getWarningKindsOrDefault(text, WarningKind.WARNING_KIND_OTHER))
        .allMatch(NOT_STORED::contains);
  }

  /**
   * Fails unless a response covers all stored data. A gap does not make the count of that wrong.
   */
  static void requireAllStored(QueryStatistics statistics) {
    List<String> warnings = statistics.getWarningsList();
    if (!statistics.getComplete() && (warnings.isEmpty() || !isPermanent(statistics))) {
      throw new TransferException(
          "cannot count the target's items: " + String.join("; ", warnings));
    }
  }
}
