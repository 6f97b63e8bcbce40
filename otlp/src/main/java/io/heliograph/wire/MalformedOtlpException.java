package io.heliograph.wire;

/**
 * Thrown when bytes are not the expected protobuf message. The whole request is unusable, because
 * nothing after the offset can be trusted.
 */
public final class MalformedOtlpException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int offset;

  /**
   * @param offset the index of the first invalid byte in the input array
   * @param detail the problem, followed by the expected value in parentheses
   */
  public MalformedOtlpException(int offset, String detail) {
    super("malformed OTLP at byte " + offset + ": " + detail);
    this.offset = offset;
  }

  /** The index of the first invalid byte in the input array. */
  public int offset() {
    return offset;
  }
}
