package io.heliograph.tracestore.read;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * The completeness and cost of a read.
 *
 * @param warnings one user-facing sentence for each reason that data was skipped, such as an
 *     exhausted budget or a corrupt partition
 */
public record ReadOutcome(List<String> warnings, SearchStatistics statistics) {

  public ReadOutcome {
    warnings = List.copyOf(warnings);
  }

  public boolean isComplete() {
    return warnings.isEmpty();
  }

  /**
   * Combines the outcomes of the parts of a read.
   *
   * @param budget the search budget of the whole read; its statistics include those of the parts
   */
  public static ReadOutcome merge(Stream<ReadOutcome> parts, SearchBudget budget) {
    return new ReadOutcome(
        parts.flatMap(part -> part.warnings.stream()).distinct().toList(), budget.statistics());
  }
}
