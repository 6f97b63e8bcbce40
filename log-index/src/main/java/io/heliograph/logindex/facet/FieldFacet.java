package io.heliograph.logindex.facet;

import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Value;
import java.util.List;

/**
 * The most frequent values of a field.
 *
 * @param field the field; an attribute has exactly one level
 * @param records number of records with the field; a key repeated in a record counts each time
 * @param distinct number of distinct listable values; a lower bound if {@code undercount} is not 0
 * @param undercount maximum amount by which a count may be too low because rare values were
 *     evicted; also the maximum count of an evicted value
 * @param values sorted by descending count; arrays, maps, empty values and very long values are
 *     omitted
 */
public record FieldFacet(
    Field field, long records, long distinct, long undercount, List<ValueCount> values) {

  /** A value and how many records have it. */
  public record ValueCount(Value value, long count) {}

  public FieldFacet {
    values = List.copyOf(values);
  }
}
