package io.heliograph.wire.trace;

/**
 * Decides which span represents a call when a span and its parent have the same service and {@link
 * SpanPeer.Role}, as when a library and its HTTP client are both instrumented. The other span is
 * <i>redundant</i>: it counts only if a span of a callee is its direct child.
 */
public enum NestedCall {
  /** The child only transports the parent's query or message. */
  OUTER,
  /** The parent wraps the child, or several attempts. A child without a peer takes the parent's. */
  INNER,
  /** The spans call different systems, such as a task queue and the database behind it. */
  BOTH;

  public static NestedCall of(SpanPeer.Type outer, SpanPeer.Type inner) {
    if (isGeneric(inner)) {
      return isGeneric(outer) ? INNER : OUTER;
    }
    return outer == inner ? INNER : BOTH;
  }

  private static boolean isGeneric(SpanPeer.Type type) {
    return type == SpanPeer.Type.NONE || type == SpanPeer.Type.EXTERNAL;
  }
}
