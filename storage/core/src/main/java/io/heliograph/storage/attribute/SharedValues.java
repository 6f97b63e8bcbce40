package io.heliograph.storage.attribute;

import io.heliograph.storage.page.BitColumn;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.DoubleColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds the values of keys that share their columns; see {@link AttributeLayout}.
 *
 * <p>Example: if the keys a and b share, the rows {@code [a=1, b=2]} and {@code [a=3]} give the
 * column {@code [1, 2, 3]}. The values of a are in the rows 0 and 1, at the indexes 0 and 2.
 */
final class SharedValues {

  /** Receives the values of an attribute: their rows, and their indexes in the shared column. */
  @FunctionalInterface
  interface Sink {
    void accept(int attribute, int[] rows, int[] indexes);
  }

  private SharedValues() {}

  /** Visits the attributes of the wanted keys in ascending order. */
  static void forEach(BytesColumn shapes, BitSet wantedKeys, Sink sink) {
    LongStream.Builder found = LongStream.builder();
    IntStream.Builder foundRows = IntStream.builder();
    IntStream.Builder foundIndexes = IntStream.builder();
    int[] counts = new int[ValueType.values().length];
    byte[] data = shapes.data();
    int size = 0;
    for (int row = 0; row < shapes.count(); row++) {
      int shape = shapes.entryOf(row);
      for (int at = shapes.start(shape); at < shapes.end(shape); at = Shape.next(data, at)) {
        int attribute = Shape.attributeAt(data, at);
        if (AttributeLayout.key(attribute) >= AttributeLayout.OWN_KEYS) {
          int index = counts[AttributeLayout.type(attribute).code()]++;
          if (wantedKeys.get(AttributeLayout.key(attribute))) {
            found.add((long) attribute << Integer.SIZE | size++);
            foundRows.add(row);
            foundIndexes.add(index);
          }
        }
      }
    }
    group(
        found.build().sorted().toArray(),
        foundRows.build().toArray(),
        foundIndexes.build().toArray(),
        sink);
  }

  /**
   * @param sorted for each value, its attribute, and in the lower half its place in the arrays
   */
  private static void group(long[] sorted, int[] rows, int[] indexes, Sink sink) {
    for (int from = 0, to = 0; from < sorted.length; from = to) {
      int attribute = (int) (sorted[from] >>> Integer.SIZE);
      while (to < sorted.length && sorted[to] >>> Integer.SIZE == attribute) {
        to++;
      }
      int[] ownRows = new int[to - from];
      int[] ownIndexes = new int[to - from];
      for (int i = 0; i < ownRows.length; i++) {
        ownRows[i] = rows[(int) sorted[from + i]];
        ownIndexes[i] = indexes[(int) sorted[from + i]];
      }
      sink.accept(attribute, ownRows, ownIndexes);
    }
  }

  /** Copies some values of a shared column, and keeps their mapping to rows. */
  static Values select(Values all, int[] indexes) {
    return switch (all) {
      case Values.Text(BytesColumn column, ValueRows rows) ->
          new Values.Text(column.select(indexes), rows);
      case Values.Binary(BytesColumn column, ValueType type, ValueRows rows) ->
          new Values.Binary(column.select(indexes), type, rows);
      case Values.Longs(LongColumn column, ValueRows rows) ->
          new Values.Longs(
              LongColumn.of(Arrays.stream(indexes).mapToLong(column::at).toArray()), rows);
      case Values.Doubles(DoubleColumn column, ValueRows rows) ->
          new Values.Doubles(
              DoubleColumn.ofBits(Arrays.stream(indexes).mapToLong(column::bitsAt).toArray()),
              rows);
      case Values.Flags(BitColumn column, ValueRows rows) ->
          new Values.Flags(
              BitColumn.of(RowSet.all(indexes.length).where(i -> column.at(indexes[i]))), rows);
      case Values.Empty empty -> empty;
    };
  }
}
