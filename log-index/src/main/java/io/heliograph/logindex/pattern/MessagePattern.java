package io.heliograph.logindex.pattern;

import io.heliograph.logindex.search.RecordKey;
import java.util.List;

/**
 * A message pattern among matching records.
 *
 * @param template the message with {@value #WILDCARD} where it varies; ends with "…" if the
 *     messages are longer than the compared prefix
 * @param count number of records
 * @param bySeverity counts per severity range
 * @param byTime counts per time bucket
 * @param firstUnixNanos order time of its first record
 * @param last its latest record, the example
 * @param compared the comparison with a baseline range, if any
 */
public record MessagePattern(
    String template,
    long count,
    List<Long> bySeverity,
    List<Long> byTime,
    long firstUnixNanos,
    RecordKey last,
    Compared compared) {

  /**
   * The same pattern in the baseline time range.
   *
   * @param count number of records in the baseline
   * @param lookedAt records examined in both ranges; fewer than the total if the counts are
   *     estimates
   */
  public record Compared(long count, long lookedAt) {}

  /** The placeholder for varying text. */
  public static final String WILDCARD = "<*>";

  public MessagePattern {
    bySeverity = List.copyOf(bySeverity);
    byTime = List.copyOf(byTime);
  }
}
