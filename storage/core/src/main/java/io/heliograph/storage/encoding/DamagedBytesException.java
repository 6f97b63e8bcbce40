package io.heliograph.storage.encoding;

/** Bytes that no encoder writes. {@link Decoding} adds where they are. */
public final class DamagedBytesException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param what what was found and what was expected: {@code what: value (expected: ...)}
   */
  public DamagedBytesException(String what) {
    super(what);
  }
}
