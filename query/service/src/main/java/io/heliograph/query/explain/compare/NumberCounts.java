package io.heliograph.query.explain.compare;

import io.heliograph.query.explain.compare.ColumnCounts.ValueCount;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.count.TypedValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts numbers of one type: each by itself as long as they are few, then by {@link NumberCells}.
 * Confined to one thread.
 */
final class NumberCounts {

  /** More different ones are compared by ranges. */
  static final int SINGLE_MAX = 100;

  private final ValueType type;
  private final LongCounts cells = new LongCounts();
  private LongCounts single = new LongCounts();

  NumberCounts(ValueType type) {
    this.type = type;
  }

  /**
   * Adds to the counts of a number.
   *
   * @param stored as {@link TypedValue} has it
   */
  void add(long stored, long counts) {
    // 0 and NaN in one form each.
    long number =
        type == ValueType.DOUBLE
            ? Double.doubleToLongBits(Double.longBitsToDouble(stored) + 0.0)
            : stored;
    if (cells.size() > 0) {
      addToCells(number, counts);
      return;
    }
    single.add(number, counts);
    if (single.size() > SINGLE_MAX) {
      LongCounts all = single;
      single = new LongCounts();
      all.forEach(this::addToCells);
    }
  }

  private void addToCells(long number, long counts) {
    double value = TypedValue.toDouble(type, number);
    if (Double.isFinite(value)) {
      cells.add(NumberCells.of(value), counts);
    } else {
      single.add(number, counts);
    }
  }

  /** The numbers that were counted by themselves. */
  List<ValueCount> values() {
    List<ValueCount> values = new ArrayList<>();
    single.forEach(
        (number, counts) -> values.add(new ValueCount(TypedValue.of(type, number), counts)));
    return values;
  }

  /** All others. */
  LongCounts cells() {
    return cells;
  }
}
