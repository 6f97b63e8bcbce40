package io.heliograph.storage.attribute;

/**
 * Receives a row's attributes in order, and by default ignores those that are not stored as bytes.
 * Arrays are read-only and valid only during the call.
 */
public interface AttributeVisitor {

  /** A value of type STRING, BYTES, ARRAY, KVLIST or VERBATIM. */
  void bytes(
      byte[] key, int keyOffset, int keyLength, ValueType type, byte[] value, int from, int length);

  default void integer(byte[] key, int keyOffset, int keyLength, long value) {}

  default void real(byte[] key, int keyOffset, int keyLength, double value) {}

  default void bool(byte[] key, int keyOffset, int keyLength, boolean value) {}

  /** A value of type ABSENT or EMPTY. */
  default void nothing(byte[] key, int keyOffset, int keyLength, ValueType type) {}
}
