package io.heliograph.logindex.search;

import io.heliograph.logindex.result.ResultStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * The result of an aggregation that was allowed to sample.
 *
 * @param sampledRecords the matching records on which the estimates are based; 0 if the counts are
 *     exact
 */
public record Sampled<A>(A counts, long sampledRecords) {

  /**
   * The sampled records of a sum of counts; 0 if all of them are exact.
   *
   * @param sampledRecords returns the number of sampled records of a part; 0 if the part is exact
   * @param records the matching records of a part
   */
  public static <P> long recordsOf(
      List<P> parts, ToLongFunction<P> sampledRecords, ToLongFunction<P> records) {
    long sampled = 0;
    long exact = 0;
    for (P part : parts) {
      long ofPart = sampledRecords.applyAsLong(part);
      sampled += ofPart;
      exact += ofPart == 0 ? records.applyAsLong(part) : 0;
    }
    return sampled == 0 ? 0 : sampled + exact;
  }

  /** Adds a warning if counts are estimates. The response stays complete. */
  public static ResultStatistics annotate(ResultStatistics statistics, long sampledRecords) {
    return sampledRecords == 0
        ? statistics
        : statistics.withWarning(
            String.format(
                Locale.ROOT,
                "counts are estimated from a sample of %,d records, and rare entries may be"
                    + " missing; narrow the query or request exact counts",
                sampledRecords));
  }
}
