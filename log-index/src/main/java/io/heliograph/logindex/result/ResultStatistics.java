package io.heliograph.logindex.result;

import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.storage.budget.SearchStatistics;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.estimate.SampledRows;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The completeness and cost of a result.
 *
 * @param complete false if some data that should have been searched was not
 * @param warnings one sentence for each reason that data is missing, and for other notices
 * @param cost the work that the search did
 * @param truncation present if a limit stopped the search; it follows from the warnings unless the
 *     search knows what it covered
 * @param sample present if counts are estimates
 */
public record ResultStatistics(
    boolean complete,
    List<Warning> warnings,
    SearchStatistics cost,
    Optional<Truncation> truncation,
    Optional<SampledRows> sample) {

  public ResultStatistics {
    warnings = List.copyOf(warnings);
    truncation = truncation.isPresent() ? truncation : Truncation.of(warnings);
  }

  public ResultStatistics(boolean complete, List<Warning> warnings, SearchStatistics cost) {
    this(complete, warnings, cost, Optional.empty(), Optional.empty());
  }

  /** The matching records behind the estimates; 0 if counts are exact. */
  public long sampledRecords() {
    return sample.map(SampledRows::matchedRows).orElse(0L);
  }

  /** A result with these statistics. */
  public <T> Read<T> read(T value) {
    return new Read<>(value, warnings, truncation, sample.orElse(SampledRows.NONE));
  }

  /** Adds a warning if there are sampled records. The response stays complete. */
  public ResultStatistics withSampleWarning(long sampledRecords) {
    return sampledRecords == 0
        ? this
        : withWarning(
            WarningKind.SAMPLED.warning(
                String.format(
                    Locale.ROOT,
                    "counts are estimated from a sample of %,d records, and rare entries may be"
                        + " missing; narrow the query or request exact counts",
                    sampledRecords)));
  }

  /** Returns a copy with an additional warning that does not affect completeness. */
  public ResultStatistics withWarning(Warning warning) {
    return new ResultStatistics(
        complete,
        Stream.concat(warnings.stream(), Stream.of(warning)).toList(),
        cost,
        truncation,
        sample);
  }

  /** Returns a copy with an additional warning, flagged as incomplete. */
  public ResultStatistics withIncompleteWarning(String warning) {
    return new ResultStatistics(
        false, withWarning(Warning.other(warning)).warnings(), cost, truncation, sample);
  }

  /**
   * Combines the statistics of a result's parts. Equal warnings appear once.
   *
   * @param cost the total cost of all parts
   */
  public static ResultStatistics merge(Stream<ResultStatistics> parts, SearchStatistics cost) {
    List<ResultStatistics> all = parts.toList();
    return new ResultStatistics(
        all.stream().allMatch(ResultStatistics::complete),
        all.stream().flatMap(part -> part.warnings.stream()).distinct().toList(),
        cost,
        Truncation.ofAll(all.stream().map(ResultStatistics::truncation)),
        all.stream().flatMap(part -> part.sample.stream()).reduce(SampledRows::plus));
  }

  /** Combines these statistics with those of a later read that had the same budget. */
  public ResultStatistics followedBy(ResultStatistics later) {
    return merge(Stream.of(this, later), later.cost);
  }
}
