package io.heliograph.traceql.evaluation;

import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.CandidateFilter;
import io.heliograph.traceql.syntax.ConditionParts;
import io.heliograph.traceql.syntax.FieldOperator;

/** Reads a query that is still being typed, for autocompletion. */
public final class UnfinishedQuery {

  private UnfinishedQuery() {}

  /**
   * The conditions on a span that are certainly meant, as far as a store can tell; {@link
   * Filter#ALL} if there are none. Never fails, whatever the text is.
   */
  public static Filter conditions(String query) {
    Filter meant = Filter.ALL;
    for (ConditionParts.Part part : ConditionParts.of(query)) {
      Filter filter = part.condition().map(CandidateFilter::of).orElse(Filter.ALL);
      meant =
          part.operator() == FieldOperator.OR
              ? CandidateFilter.or(meant, filter)
              : CandidateFilter.and(meant, filter);
    }
    return meant;
  }
}
