package io.heliograph.tracestore.read;

import io.heliograph.storage.budget.SearchStatistics;
import java.util.List;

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
}
