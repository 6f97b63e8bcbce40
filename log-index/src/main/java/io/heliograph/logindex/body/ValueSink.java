package io.heliograph.logindex.body;

/** Receives the values found at a path. */
public interface ValueSink {

  /** Receives a UTF-8 string. The array is valid only during the call. */
  void text(byte[] utf8, int offset, int length);

  void integer(long value);

  void real(double value);

  void bool(boolean value);

  /** Receives a value that cannot be compared: null, bytes, a map or an empty array. */
  void other();
}
