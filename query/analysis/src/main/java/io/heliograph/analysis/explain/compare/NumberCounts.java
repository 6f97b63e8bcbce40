package io.heliograph.analysis.explain.compare;

import io.heliograph.analysis.explain.compare.ColumnCounts.ValueCount;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.count.TypedValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts numbers of one type: individually while there are few distinct ones, then by {@link
 * NumberCells}. Confined to one thread.
 */
final class NumberCounts {

  /** With more distinct values, numbers are compared by ranges. */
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
   * @param stored encoded as in {@link TypedValue}
   */
  void add(long stored, long counts) {
    // Normalizes negative zero and NaN.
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

  /** The numbers that were counted individually. */
  List<ValueCount> values() {
    List<ValueCount> values = new ArrayList<>();
    single.forEach(
        (number, counts) -> values.add(new ValueCount(TypedValue.of(type, number), counts)));
    return values;
  }

  /** The numbers that were counted by cell. */
  LongCounts cells() {
    return cells;
  }
}
