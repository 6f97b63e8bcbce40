package io.heliograph.logindex.facet;

import io.heliograph.logindex.result.ResultStatistics;
import java.util.List;

/**
 * The most frequent values of the fields of matching records.
 *
 * @param facets one per field that occurs, most frequent field first
 * @param total records that matched
 * @param sampledRecords the records that were read if the counts are estimates; else 0
 * @param statistics completeness and cost
 */
public record LogFacets(
    List<FieldFacet> facets, long total, long sampledRecords, ResultStatistics statistics) {

  public LogFacets {
    facets = List.copyOf(facets);
  }
}
