package io.heliograph.storage.estimate;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The sample behind an estimated result.
 *
 * @param sampledRows the rows in the sample, matching or not; includes those that a scope hides
 * @param representedRows the rows that they stand for
 * @param matchedRows the matching traces or records that were read
 * @param weightMax the most rows that one row of the sample can stand for
 * @param matchedWeightMax the same for the matching records
 * @param denserRows the least number of rows for which a query would get a denser sample
 */
public record SampledRows(
    long sampledRows,
    long representedRows,
    long matchedRows,
    long weightMax,
    long matchedWeightMax,
    long denserRows) {

  /** The size of an exact result. */
  public static final SampledRows NONE = new SampledRows(0, 0, 0, 0, 0, Long.MAX_VALUE);

  private static final int MATCHES_MIN = 30;

  /**
   * The unread rows that one row which the sample missed stands for. The weights of the matches of
   * a series show that, unless they are few or all 1.
   */
  public double missedWeight(long matches, double matchedWeight) {
    return Math.max(
        0, (matches < MATCHES_MIN || matchedWeight <= 1 ? weightMax : matchedWeight) - 1);
  }

  public SampledRows withMatches(long rows) {
    return withMatches(rows, matchedWeightMax);
  }

  public SampledRows withMatches(long rows, long theirWeightMax) {
    return new SampledRows(
        sampledRows, representedRows, rows, weightMax, theirWeightMax, denserRows);
  }

  public SampledRows plus(SampledRows other) {
    return new SampledRows(
        sampledRows + other.sampledRows,
        representedRows + other.representedRows,
        matchedRows + other.matchedRows,
        Math.max(weightMax, other.weightMax),
        Math.max(matchedWeightMax, other.matchedWeightMax),
        Math.min(denserRows, other.denserRows));
  }

  /**
   * The records that were read for a sum of counts; 0 if all of them are exact.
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
}
