package io.heliograph.query.explain.compare;

import io.heliograph.storage.count.TypedValue;
import io.heliograph.storage.filter.Field;
import java.util.List;

/**
 * The counts of the values that a field has with one type in a page. All counts are {@link
 * TwoCounts}.
 *
 * @param items how many have the field and were not counted with its other types
 * @param values the values that a certain share of the page's items have
 * @param missed how many items have any other one at most
 * @param cells numbers that are too many to be among the values, by {@link NumberCells}
 */
record ColumnCounts(
    Field field, long items, List<ValueCount> values, long missed, LongCounts cells) {

  /** A value and how many items have it. */
  record ValueCount(TypedValue value, long counts) {}

  ColumnCounts {
    values = List.copyOf(values);
  }
}
