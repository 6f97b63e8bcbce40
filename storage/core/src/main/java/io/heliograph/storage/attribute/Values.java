package io.heliograph.storage.attribute;

import io.heliograph.storage.page.BitColumn;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.DoubleColumn;
import io.heliograph.storage.page.LongColumn;

/** Values of one type that a field has in a page, and the rows that they belong to. */
public sealed interface Values {

  /** Number of values. */
  int count();

  /** The rows of the values. */
  ValueRows rows();

  default ValueType type() {
    return switch (this) {
      case Text _ -> ValueType.STRING;
      case Binary binary -> binary.type();
      case Longs _ -> ValueType.INT;
      case Doubles _ -> ValueType.DOUBLE;
      case Flags _ -> ValueType.BOOL;
      case Empty _ -> ValueType.EMPTY;
    };
  }

  /** The same values, with their rows mapped through {@code outer}. */
  Values within(ValueRows outer);

  /** UTF-8 strings. */
  record Text(BytesColumn column, ValueRows rows) implements Values {
    @Override
    public int count() {
      return column.count();
    }

    @Override
    public Text within(ValueRows outer) {
      return new Text(column, rows.andThen(outer));
    }
  }

  /** Binary values: IDs, bytes, encoded arrays and maps. */
  record Binary(BytesColumn column, ValueType type, ValueRows rows) implements Values {
    @Override
    public int count() {
      return column.count();
    }

    @Override
    public Binary within(ValueRows outer) {
      return new Binary(column, type, rows.andThen(outer));
    }
  }

  /** Integers. */
  record Longs(LongColumn column, ValueRows rows) implements Values {
    @Override
    public int count() {
      return column.count();
    }

    @Override
    public Longs within(ValueRows outer) {
      return new Longs(column, rows.andThen(outer));
    }
  }

  /** Doubles. */
  record Doubles(DoubleColumn column, ValueRows rows) implements Values {
    @Override
    public int count() {
      return column.count();
    }

    @Override
    public Doubles within(ValueRows outer) {
      return new Doubles(column, rows.andThen(outer));
    }
  }

  /** Booleans. */
  record Flags(BitColumn column, ValueRows rows) implements Values {
    @Override
    public int count() {
      return column.count();
    }

    @Override
    public Flags within(ValueRows outer) {
      return new Flags(column, rows.andThen(outer));
    }
  }

  /** Empty values: the field exists, and no comparison is true. */
  record Empty(int count, ValueRows rows) implements Values {
    @Override
    public Empty within(ValueRows outer) {
      return new Empty(count, rows.andThen(outer));
    }
  }
}
