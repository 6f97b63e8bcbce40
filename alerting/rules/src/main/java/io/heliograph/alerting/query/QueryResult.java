package io.heliograph.alerting.query;

import java.util.List;
import java.util.Set;

/**
 * The result of a rule's query.
 *
 * @param warnings why samples may be missing; empty if the data was complete
 */
public record QueryResult(List<VectorSample> samples, Set<String> warnings) {

  public QueryResult {
    samples = List.copyOf(samples);
    warnings = Set.copyOf(warnings);
  }
}
