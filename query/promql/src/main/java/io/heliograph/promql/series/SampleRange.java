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
 * @param gaps present if the source may omit the samples between the ranges of the steps
 * @param kept present if the source may omit labels
 * @param window the length of the samples that one step reads; 0 if it ignores start times
 */
public record SampleRange(
    long from,
    long to,
    Optional<Summaries> summaries,
    Set<String> labels,
    Optional<Gaps> gaps,
    Optional<KeptLabels> kept,
    long window) {

  public SampleRange {
    labels = Set.copyOf(labels);
  }

  /** A range of individual samples, without summaries. */
  public static SampleRange of(long from, long to) {
    return new SampleRange(
        from, to, Optional.empty(), Set.of(), Optional.empty(), Optional.empty(), 0);
  }

  /** Returns the same range with the given label names. */
  public SampleRange with(Set<String> names) {
    return new SampleRange(from, to, summaries, names, gaps, kept, window);
  }

  /** Returns the same range for a query that needs only some labels. */
  public SampleRange keeping(KeptLabels needed) {
    return new SampleRange(from, to, summaries, labels, gaps, Optional.of(needed), window);
  }

  /**
   * Returns the same range for steps that each read only {@code length} milliseconds. The first one
   * reads from the start of the range.
   */
  public SampleRange inSteps(long interval, long length) {
    return length <= interval / 2
        ? new SampleRange(
            from, to, summaries, labels, Optional.of(new Gaps(interval, length)), kept, window)
        : this;
  }

  /** Only the first {@code length} milliseconds of each {@code interval} are needed. */
  public record Gaps(long interval, long length) {}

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
