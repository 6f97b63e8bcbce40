package io.heliograph.traceql.evaluation;

import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.CandidateFilter;
import io.heliograph.traceql.syntax.ConditionParts;
import io.heliograph.traceql.syntax.FieldOperator;

/** Parses a partly typed query, for autocompletion. */
public final class PartialQuery {

  private PartialQuery() {}

  /**
   * Returns a store filter for the query's complete conditions, or {@link Filter#ALL} if there are
   * none. Never fails, for any input.
   */
  public static Filter conditions(String query) {
    Filter combined = Filter.ALL;
    for (ConditionParts.Part part : ConditionParts.of(query)) {
      Filter filter = part.condition().map(CandidateFilter::of).orElse(Filter.ALL);
      combined =
          part.operator() == FieldOperator.OR
              ? CandidateFilter.or(combined, filter)
              : CandidateFilter.and(combined, filter);
    }
    return combined;
  }
}
