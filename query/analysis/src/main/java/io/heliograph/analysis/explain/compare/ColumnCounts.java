package io.heliograph.analysis.explain.compare;

import io.heliograph.storage.count.TypedValue;
import io.heliograph.storage.filter.Field;
import java.util.List;

/**
 * The value counts of one field and type in a page. All counts are {@link PackedCounts}.
 *
 * @param items the items that have the field and were not counted with another of its types
 * @param values the values that are frequent in the page
 * @param missed an upper bound on the count of any other value
 * @param cells numbers counted by {@link NumberCells}, if there are too many distinct ones
 */
record ColumnCounts(
    Field field, long items, List<ValueCount> values, long missed, LongCounts cells) {

  /** A value and how many items have it. */
  record ValueCount(TypedValue value, long counts) {}

  ColumnCounts {
    values = List.copyOf(values);
  }
}
