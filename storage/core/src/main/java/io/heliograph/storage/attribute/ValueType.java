package io.heliograph.storage.attribute;

import io.heliograph.wire.AnyValueType;

/**
 * The type of an attribute's value. Codes 1 to 7 are the field numbers of OTLP's AnyValue; all
 * codes are persisted.
 */
public enum ValueType {
  /** The attribute has a key only. */
  ABSENT(0),
  STRING(1),
  BOOL(2),
  INT(3),
  DOUBLE(4),
  /** Kept as the encoded ArrayValue. */
  ARRAY(5),
  /** Kept as the encoded KeyValueList. */
  KVLIST(6),
  BYTES(7),
  /** A value message with no field set. */
  EMPTY(8),
  /** A value message that no other type reproduces byte for byte; stored unchanged. */
  VERBATIM(9);

  private static final ValueType[] BY_CODE = values();

  private final int code;

  ValueType(int code) {
    this.code = code;
  }

  public int code() {
    return code;
  }

  public static ValueType of(int code) {
    if (code < 0 || code >= BY_CODE.length) {
      throw new IllegalArgumentException("unknown value type: " + code + " (expected: 0 to 9)");
    }
    return BY_CODE[code];
  }

  /** The storage type for a value type in a request. */
  public static ValueType of(AnyValueType requestType) {
    return switch (requestType) {
      case EMPTY -> EMPTY;
      case STRING -> STRING;
      case BOOL -> BOOL;
      case INT -> INT;
      case DOUBLE -> DOUBLE;
      case ARRAY -> ARRAY;
      case KVLIST -> KVLIST;
      case BYTES -> BYTES;
      case STRING_INDEX -> VERBATIM;
    };
  }
}
