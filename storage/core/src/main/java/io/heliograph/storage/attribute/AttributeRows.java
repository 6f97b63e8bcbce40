package io.heliograph.storage.attribute;

import io.heliograph.storage.page.BytesColumn;
import java.util.BitSet;

/** Finds the rows that contain each of several attributes, all at once. Confined to one thread. */
final class AttributeRows {

  private static final int[] NONE = {};

  /** Indexed by attribute number, as defined by {@link AttributeLayout}. */
  private final int[][] rows;

  private AttributeRows(int[][] rows) {
    this.rows = rows;
  }

  /**
   * Scans the shapes of all rows.
   *
   * @param keys the numbers of the wanted keys
   */
  static AttributeRows find(BytesColumn shapes, BitSet keys) {
    int[] starts = new int[shapes.entryCount() + 1];
    int[] attributes = attributes(shapes, keys, starts);
    int[] shapeOfRow = shapes.entryCodes();
    int[] rowsOfShape = new int[shapes.entryCount()];
    for (int shape : shapeOfRow) {
      rowsOfShape[shape]++;
    }
    int[] counts = new int[AttributeLayout.attribute(keys.length(), ValueType.ABSENT)];
    for (int shape = 0; shape < rowsOfShape.length; shape++) {
      for (int at = starts[shape]; at < starts[shape + 1]; at++) {
        counts[attributes[at]] += rowsOfShape[shape];
      }
    }
    int[][] rows = new int[counts.length][];
    for (int attribute = 0; attribute < rows.length; attribute++) {
      rows[attribute] = counts[attribute] == 0 ? NONE : new int[counts[attribute]];
    }
    for (int row = shapeOfRow.length - 1; row >= 0; row--) {
      int shape = shapeOfRow[row];
      for (int at = starts[shape]; at < starts[shape + 1]; at++) {
        rows[attributes[at]][--counts[attributes[at]]] = row;
      }
    }
    return new AttributeRows(rows);
  }

  /**
   * Returns the wanted attributes of all shapes, concatenated.
   *
   * @param starts receives the start index of each shape, followed by the end index
   */
  private static int[] attributes(BytesColumn shapes, BitSet keys, int[] starts) {
    int[] attributes = new int[shapes.entryCount() == 0 ? 0 : shapes.end(starts.length - 2)];
    int count = 0;
    for (int shape = 0; shape < starts.length - 1; shape++) {
      starts[shape] = count;
      int end = shapes.end(shape);
      for (int at = shapes.start(shape); at < end; at = Shape.next(shapes.data(), at)) {
        int attribute = Shape.attributeAt(shapes.data(), at);
        if (keys.get(AttributeLayout.key(attribute))) {
          attributes[count++] = attribute;
        }
      }
    }
    starts[starts.length - 1] = count;
    return attributes;
  }

  /** The exclusive upper bound of attribute numbers. */
  int limit() {
    return rows.length;
  }

  /** The rows that contain an attribute, in order and once per occurrence; read-only. */
  int[] of(int attribute) {
    return rows[attribute];
  }
}
