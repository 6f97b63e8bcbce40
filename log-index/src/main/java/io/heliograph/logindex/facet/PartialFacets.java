package io.heliograph.logindex.facet;

import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.storage.filter.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The value counts of one or more indexes, before the most frequent are chosen. Confined to one
 * thread at a time.
 *
 * @param records records that matched
 * @param sampledRecords the records that were read if the counts are estimates; else 0
 * @param hasMoreFields whether fields were omitted because there are too many
 * @param statistics completeness and cost of the scan
 */
public record PartialFacets(
    Map<Field, ValueCounts> fields,
    long records,
    long sampledRecords,
    boolean hasMoreFields,
    ResultStatistics statistics) {

  private static final Comparator<FieldFacet> MAX_RECORDS_FIRST =
      Comparator.comparingLong(FieldFacet::records)
          .reversed()
          .thenComparing(FieldFacet::field, Field.ORDER);

  /**
   * Returns the facets, most frequent field first.
   *
   * @param limit maximum number of values per field
   */
  public LogFacets top(int limit) {
    List<FieldFacet> facets =
        fields.entrySet().stream()
            .map(field -> field.getValue().facet(field.getKey(), limit))
            .filter(facet -> facet.records() > 0)
            .sorted(MAX_RECORDS_FIRST)
            .toList();
    ResultStatistics annotated = statistics.withSampleWarning(sampledRecords);
    return new LogFacets(
        facets,
        records,
        sampledRecords,
        hasMoreFields
            ? annotated.withIncompleteWarning("some fields were omitted: too many fields to count")
            : annotated);
  }
}
