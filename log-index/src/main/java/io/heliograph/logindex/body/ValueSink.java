package io.heliograph.logindex.body;

/**
 * Receives the values that a {@link BodyFieldReader} finds at a path. For example, the path {@code
 * user.id} in the log body <code>{"user": {"id": [7, "x"]}}</code> has the integer 7 and the text
 * "x".
 *
 * <p>Fields of bodies are not stored as columns, so a query that filters on one extracts it from
 * each body that it reads. Each type has its own method, and text is a range of an array, so that
 * the values can be appended to typed columns without an object for each.
 */
public interface ValueSink {

  /** Receives a UTF-8 string. The array is valid only during the call. */
  void text(byte[] utf8, int offset, int length);

  void integer(long value);

  void real(double value);

  void bool(boolean value);

  /** Receives a value that cannot be compared: null, bytes, a map or an empty array. */
  void other();
}
