package io.heliograph.wire;

/** The type of an AnyValue. */
public enum AnyValueType {
  /** An AnyValue with no field set, or an absent AnyValue. */
  EMPTY,
  STRING,
  BOOL,
  INT,
  DOUBLE,
  BYTES,
  ARRAY,
  KVLIST,
  /** An index into a profile's string table. The other signals treat it as EMPTY. */
  STRING_INDEX
}
