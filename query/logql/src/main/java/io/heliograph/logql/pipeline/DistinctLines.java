package io.heliograph.logql.pipeline;

import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps the first line for each combination of the given labels' values. A missing label counts as
 * empty. Confined to one thread.
 */
final class DistinctLines implements Action {

  /** Approximate memory overhead per combination, and per string in it. */
  private static final int COMBINATION_BYTES = 100;

  private static final int TEXT_BYTES = 56;

  private final List<String> labels;
  private final SearchBudget budget;
  private final Set<List<String>> seen = new HashSet<>();

  DistinctLines(List<String> labels, SearchBudget budget) {
    this.labels = labels;
    this.budget = budget;
  }

  @Override
  public boolean apply(CurrentLine line) {
    List<String> values = new ArrayList<>(labels.size());
    long bytes = COMBINATION_BYTES;
    for (String label : labels) {
      String value = line.labels.get(label);
      values.add(value);
      bytes += TEXT_BYTES + 2L * value.length();
    }
    boolean isNew = seen.add(values);
    if (isNew) {
      budget.reserve(bytes);
    }
    return isNew;
  }
}
