package io.heliograph.wire;

/**
 * Visits the parts of a request in order: each resource, each of its scopes, and each of their
 * items (a Span, LogRecord or Metric message), undecoded.
 */
public interface RequestVisitor extends OriginVisitor {

  /** The item in {@code array[offset, offset + length)}. */
  void item(byte[] array, int offset, int length);
}
