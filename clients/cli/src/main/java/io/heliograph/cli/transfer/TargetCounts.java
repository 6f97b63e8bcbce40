package io.heliograph.cli.transfer;

import io.heliograph.api.v1.ExportSelection;
import io.heliograph.api.v1.ExportSignal;
import io.heliograph.api.v1.PlanExportRequest;
import io.heliograph.api.v1.PlanExportResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.regex.Pattern;

/** Counts the items that the target of an import has stored, without query limits. Thread-safe. */
public record TargetCounts(HeliographClient client) {
  /** The warnings about data that is gone for good: gaps in the ingest log, and thinned ranges. */
  private static final Pattern NOT_STORED =
      Pattern.compile(
          "no longer in the ingest log: |corrupt ingest log: |retention rules have removed ");

  /**
   * Counts all acknowledged items that match.
   *
   * @param query as in {@link ExportSelection#getQuery}; empty for all items
   * @throws TransferException if the target cannot read all its data in the range
   */
  public long count(ExportSignal signal, String query, TimeRange range) {
    PlanExportResponse plan =
        client.planExport(
            PlanExportRequest.newBuilder()
                .setSelection(
                    ExportSelection.newBuilder().setSignal(signal).setQuery(query).setRange(range))
                .setSliceItems(Integer.MAX_VALUE)
                .build());
    requireAllStored(plan.getStatistics());
    return plan.getItemCount();
  }

  /** Whether a warning is about data that the server does not have, so that a retry cannot help. */
  static boolean isPermanent(String warning) {
    return NOT_STORED.matcher(warning).lookingAt();
  }

  /**
   * Fails unless a response covers all stored data. A gap does not make the count of that wrong.
   */
  static void requireAllStored(QueryStatistics statistics) {
    List<String> warnings = statistics.getWarningsList();
    if (!statistics.getComplete()
        && (warnings.isEmpty() || !warnings.stream().allMatch(TargetCounts::isPermanent))) {
      throw new TransferException(
          "cannot count the target's items: " + String.join("; ", warnings));
    }
  }
}
