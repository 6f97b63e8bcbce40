package io.heliograph.receiver.translation;

/** Thrown when a request's content type or encoding is not supported. */
public final class UnsupportedContentException extends Exception {

  private static final long serialVersionUID = 1L;

  /**
   * @param header the header's name
   * @param value the unsupported value
   * @param expected the supported values
   */
  public UnsupportedContentException(CharSequence header, String value, String expected) {
    super(header + ": " + value + " (expected: " + expected + ")", null, false, false);
  }
}
