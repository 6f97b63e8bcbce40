package io.heliograph.base.encoding;

/** Thrown for bytes that are not a valid encoding. {@link Decoding} adds the file and offset. */
public final class CorruptBytesException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param detail the actual and expected values: {@code what: value (expected: ...)}
   */
  public CorruptBytesException(String detail) {
    super(detail);
  }
}
