package io.heliograph.promql.series;

import java.util.Optional;
import java.util.Set;

/**
 * The samples and labels that a query needs from a source. Times are Unix milliseconds.
 *
 * @param from start of the range, inclusive
 * @param to end of the range, inclusive
 * @param summaries present if summaries may replace float samples
 * @param labels label names that the query uses; a source adds any of these that it knows but
 *     normally hides
 */
public record SampleRange(long from, long to, Optional<Summaries> summaries, Set<String> labels) {

  public SampleRange {
    labels = Set.copyOf(labels);
  }

  /** A range of individual samples, without summaries. */
  public static SampleRange of(long from, long to) {
    return new SampleRange(from, to, Optional.empty(), Set.of());
  }

  /** Returns the same range with the given label names. */
  public SampleRange with(Set<String> names) {
    return new SampleRange(from, to, summaries, names);
  }

  /**
   * The summaries that may replace samples.
   *
   * @param cuts sorted times; no summary may have samples both at or before a cut and after it
   * @param withFalls whether {@link SampleSummary#fallen} is required
   */
  // Lives for one selection and is never compared.
  @SuppressWarnings("ArrayRecordComponent")
  public record Summaries(long[] cuts, boolean withFalls) {}
}
