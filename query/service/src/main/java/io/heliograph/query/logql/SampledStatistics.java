package io.heliograph.query.logql;

import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.Estimate;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.storage.estimate.SampledRows;

/** Converts the statistics of reads of log records that may use a sample, but are never refined. */
public final class SampledStatistics {

  private SampledStatistics() {}

  /** Whether a request allows an estimate. */
  public static boolean allowsEstimate(Accuracy accuracy) {
    if (accuracy == Accuracy.UNRECOGNIZED) {
      throw ApiErrors.invalid("accuracy", "unknown value");
    }
    return accuracy != Accuracy.ACCURACY_UNSPECIFIED;
  }

  /**
   * @param sampledRecords above 0 if counts are estimates
   */
  public static QueryStatistics.Builder of(
      Call call, ResultStatistics statistics, long sampledRecords) {
    QueryStatistics.Builder message =
        ApiConversions.statistics(statistics.warnings(), statistics.cost()).toBuilder()
            .setComplete(statistics.complete());
    if (sampledRecords > 0) {
      message.setEstimate(estimate(call, statistics.sample().orElse(SampledRows.NONE)));
    }
    return message;
  }

  /** A call with a scope gets no sizes, because they include hidden rows. */
  public static Estimate.Builder estimate(Call call, SampledRows sample) {
    SampledRows size = call.scope().isAll() ? sample : SampledRows.NONE;
    return Estimate.newBuilder()
        .setSampledItems(size.sampledRows())
        .setRepresentedItems(size.representedRows());
  }

  /** For a method that is exact by default, whose estimates are not complete. */
  public static QueryStatistics.Builder of(Call call, ResultStatistics statistics) {
    return of(call, statistics, statistics.sampledRecords())
        .setComplete(statistics.complete() && statistics.sample().isEmpty());
  }
}
