package io.heliograph.alerting.query;

import java.util.List;
import java.util.Set;

/**
 * The result of a rule's query.
 *
 * @param warnings why samples may be missing; empty if the data was complete
 * @param notices problems that do not mean missing data. Like warnings, they become the rule's
 *     error, but they do not keep alerts from resolving
 */
public record QueryResult(List<VectorSample> samples, Set<String> warnings, Set<String> notices) {

  public QueryResult {
    samples = List.copyOf(samples);
    warnings = Set.copyOf(warnings);
    notices = Set.copyOf(notices);
  }
}
