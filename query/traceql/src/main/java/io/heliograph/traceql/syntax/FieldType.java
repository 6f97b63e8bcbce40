package io.heliograph.traceql.syntax;

import java.util.Locale;

/** The static type of an expression. */
public enum FieldType {
  /** Any type, as for an attribute. */
  ANY,
  NIL,
  TEXT,
  NUMBER,
  /** A number of nanoseconds. */
  DURATION,
  BOOLEAN,
  STATUS,
  KIND;

  static FieldType of(FieldValue value) {
    return switch (value) {
      case FieldValue.Nil nil -> NIL;
      case FieldValue.Text text -> TEXT;
      case FieldValue.Int number -> NUMBER;
      case FieldValue.Real number -> NUMBER;
      case FieldValue.Duration duration -> DURATION;
      case FieldValue.Bool bool -> BOOLEAN;
      case FieldValue.Status status -> STATUS;
      case FieldValue.Kind kind -> KIND;
      case FieldValue.Array array -> ANY;
      case FieldValue.Opaque opaque -> ANY;
    };
  }

  boolean mayBeNumber() {
    return this == ANY || this == NUMBER || this == DURATION;
  }

  boolean mayBeBoolean() {
    return this == ANY || this == BOOLEAN;
  }

  /** Whether values of the two types can be compared. */
  boolean mayEqual(FieldType other) {
    return this == other
        || this == ANY
        || other == ANY
        || this == NIL
        || other == NIL
        || (mayBeNumber() && other.mayBeNumber());
  }

  /** Whether values of the type are ordered. */
  boolean hasOrder() {
    return this == TEXT || mayBeNumber();
  }

  /** The name used in error messages. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
