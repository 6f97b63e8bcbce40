package io.heliograph.logindex;

import io.heliograph.logindex.search.RecordSource;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchStatistics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether an answer is whole, and what it cost.
 *
 * @param complete false if something that should have been looked at was not
 * @param warnings what is missing and why, and what else matters, a sentence each
 * @param cost what the search did
 */
public record AnswerStatistics(boolean complete, List<String> warnings, SearchStatistics cost) {

  public AnswerStatistics {
    warnings = List.copyOf(warnings);
  }

  /**
   * Judges a search.
   *
   * @param exhausted why each of its scans ended early, if it did
   */
  static AnswerStatistics of(
      RecordSource source, List<Optional<String>> exhausted, SearchBudget budget) {
    List<String> warnings = new ArrayList<>();
    exhausted.forEach(
        reason -> reason.ifPresent(text -> warnings.add("the search ended early: " + text)));
    warnings.addAll(source.snapshot().missing());
    return new AnswerStatistics(warnings.isEmpty(), warnings, budget.statistics());
  }

  /** The same with something that people should know. */
  AnswerStatistics noting(String warning) {
    return new AnswerStatistics(
        complete, Stream.concat(warnings.stream(), Stream.of(warning)).toList(), cost);
  }

  /** The same with something more that is missing. */
  AnswerStatistics lacking(String warning) {
    return new AnswerStatistics(false, noting(warning).warnings(), cost);
  }
}
