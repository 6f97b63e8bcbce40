package io.heliograph.storage.attribute;

import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.Arrays;

/**
 * The rows that the values of an attribute belong to: values are in the order of rows, and a row's
 * shape says how many it has.
 */
final class ShapeRows implements ValueRows {

  private final BytesColumn shapes;
  private final int[] perShape;

  /**
   * @param shapes of the rows
   * @param perShape how many of the values a row of each shape has
   */
  ShapeRows(BytesColumn shapes, int[] perShape) {
    this.shapes = shapes;
    this.perShape = perShape;
  }

  @Override
  public RowSet of(RowSet values) {
    RowSet rows = having();
    return isRepeated() ? withAny(values, rows) : rows.ranked(values);
  }

  private boolean isRepeated() {
    return Arrays.stream(perShape).anyMatch(count -> count > 1);
  }

  /** The rows that have a value at all. */
  private RowSet having() {
    RowSet having = RowSet.none(perShape.length);
    for (int shape = 0; shape < perShape.length; shape++) {
      if (perShape[shape] > 0) {
        having.add(shape);
      }
    }
    return shapes.in(having);
  }

  /** The rows that have at least one of the values, if some have several. */
  private RowSet withAny(RowSet values, RowSet rows) {
    int value = 0;
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      int end = value + perShape[shapes.entryOf(row)];
      int found = values.next(value);
      if (found < 0 || found >= end) {
        rows.remove(row);
      }
      value = end;
    }
    return rows;
  }

  @Override
  public int[] carry(int[] carried) {
    int[] byRow = new int[shapes.count()];
    int value = 0;
    for (int row = 0; row < byRow.length; row++) {
      int end = value + perShape[shapes.entryOf(row)];
      while (value < end && carried[value] == NOTHING) {
        value++;
      }
      byRow[row] = value < end ? carried[value] : NOTHING;
      value = end;
    }
    return byRow;
  }
}
