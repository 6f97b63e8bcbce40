package io.heliograph.promql.series;

import java.util.Optional;
import java.util.Set;

/**
 * Which samples of series matter, how, and under which labels. Times are unix milliseconds.
 *
 * @param from first time that matters
 * @param to last time that matters
 * @param summaries whether summaries will do in place of numbers
 * @param labels names that the query asks for: a source that knows more of its series than the
 *     labels that it shows adds any of these that it knows
 */
public record SampleRange(long from, long to, Optional<Summaries> summaries, Set<String> labels) {

  public SampleRange {
    labels = Set.copyOf(labels);
  }

  /** Every sample matters by itself. */
  public static SampleRange of(long from, long to) {
    return new SampleRange(from, to, Optional.empty(), Set.of());
  }

  /** The same range of series that have other labels as well. */
  public SampleRange with(Set<String> names) {
    return new SampleRange(from, to, summaries, names);
  }

  /**
   * Which summaries will do.
   *
   * @param cuts times in order: no summary may have samples up to one of them and later ones
   * @param withFalls whether {@link SampleSummary#fallen} matters
   */
  // Lives for one selection and is never compared.
  @SuppressWarnings("ArrayRecordComponent")
  public record Summaries(long[] cuts, boolean withFalls) {}
}
