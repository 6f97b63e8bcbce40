package io.heliograph.logindex.answer;

import io.heliograph.storage.budget.SearchStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * The completeness and cost of a result.
 *
 * @param complete false if some data that should have been searched was not
 * @param warnings one sentence for each reason that data is missing, and for other notices
 * @param cost the work that the search did
 */
public record AnswerStatistics(boolean complete, List<String> warnings, SearchStatistics cost) {

  public AnswerStatistics {
    warnings = List.copyOf(warnings);
  }

  /** Returns a copy with an additional warning that does not affect completeness. */
  public AnswerStatistics noting(String warning) {
    return new AnswerStatistics(
        complete, Stream.concat(warnings.stream(), Stream.of(warning)).toList(), cost);
  }

  /** Returns a copy with an additional warning, flagged as incomplete. */
  public AnswerStatistics lacking(String warning) {
    return new AnswerStatistics(false, noting(warning).warnings(), cost);
  }
}
