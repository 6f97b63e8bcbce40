package io.heliograph.storage.attribute;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * The ordered list of a row's attribute keys and types. Immutable.
 *
 * <p>A page stores the values of each key and type in their own column, and only for the rows that
 * have them. The columns alone do not tell which attributes a row has, or in which order. The shape
 * does, so a row is returned as it was sent, including duplicate keys. Many rows have the same
 * shape, so a page stores each distinct one once.
 *
 * <p>Example: a row with the integers {@code a=1, b=2, a=3} has the shape {@code [a, b, a]} and the
 * repetitions {@code [0, 0, 1]}. If earlier rows have 5 values in the column of {@code a}, this
 * row's values are at the indexes 5 + 0 and 5 + 1.
 */
final class Shape {

  private final int[] attributes;

  /** For each position, its {@linkplain AttributeLayout#column column}. */
  private final int[] columns;

  /** For each position, the number of earlier occurrences of the same column. */
  private final int[] repetitions;

  private Shape(int[] attributes, int firstSharedKey) {
    this.attributes = attributes;
    this.columns = firstSharedKey == Integer.MAX_VALUE ? attributes : new int[attributes.length];
    Arrays.setAll(columns, at -> AttributeLayout.column(attributes[at], firstSharedKey));
    this.repetitions = new int[attributes.length];
    if (hasRepetitions(columns)) {
      countRepetitions();
    }
  }

  private static boolean hasRepetitions(int[] columns) {
    BitSet seen = new BitSet();
    for (int column : columns) {
      seen.set(column);
    }
    return seen.cardinality() < columns.length;
  }

  private void countRepetitions() {
    Map<Integer, Integer> seen = new HashMap<>();
    for (int position = 0; position < columns.length; position++) {
      repetitions[position] = seen.merge(columns[position], 1, Integer::sum) - 1;
    }
  }

  static Shape parse(byte[] source, int offset, int length, int firstSharedKey) {
    int[] attributes = new int[length];
    int size = 0;
    for (int at = offset; at < offset + length; at = next(source, at)) {
      attributes[size++] = attributeAt(source, at);
    }
    return new Shape(Arrays.copyOf(attributes, size), firstSharedKey);
  }

  /** The attributes that occur in the encoded shapes {@code source[0, end)}. */
  static BitSet attributesOf(byte[] source, int end) {
    BitSet seen = new BitSet();
    for (int at = 0; at < end; at = next(source, at)) {
      seen.set(attributeAt(source, at));
    }
    return seen;
  }

  /** The attribute that an encoded shape has at {@code offset}. */
  static int attributeAt(byte[] source, int offset) {
    int attribute = 0;
    int at = offset;
    int shift = 0;
    int part;
    do {
      part = source[at++];
      attribute |= (part & 0x7f) << shift;
      shift += 7;
    } while (part < 0);
    return attribute;
  }

  /** The offset of the attribute that follows the one at {@code offset}. */
  static int next(byte[] source, int offset) {
    int at = offset;
    while (source[at] < 0) {
      at++;
    }
    return at + 1;
  }

  int size() {
    return attributes.length;
  }

  /** The attribute number (key and type), as defined by {@link AttributeLayout}. */
  int attribute(int position) {
    return attributes[position];
  }

  int column(int position) {
    return columns[position];
  }

  int repetition(int position) {
    return repetitions[position];
  }
}
