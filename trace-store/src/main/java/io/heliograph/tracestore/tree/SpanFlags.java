package io.heliograph.tracestore.tree;

/**
 * The 16-bit flags of a skeleton row. Some depend only on the span, the others on its position in
 * the tree.
 */
public final class SpanFlags {

  /** The span's status is error. */
  public static final int ERROR = 1;

  /** Position of the three bits that hold the OTLP span kind, 0 to 5. */
  public static final int KIND_SHIFT = 1;

  public static final int KIND_MAX = 5;

  private static final int KIND_MASK = 7;

  public static final int HAS_EVENTS = 1 << 4;

  public static final int HAS_LINKS = 1 << 5;

  /** The span's parent is missing, so the row's parent is a placeholder. */
  public static final int PARENT_MISSING = 1 << 6;

  /** The row is a placeholder for the missing parent of the rows below it. */
  public static final int PLACEHOLDER = 1 << 7;

  public static final int STARTS_BEFORE_PARENT = 1 << 8;

  public static final int ENDS_AFTER_PARENT = 1 << 9;

  /** The client reported that the span's parent is in another process. */
  public static final int REMOTE_PARENT = 1 << 10;

  /** The span was sent as its own ancestor. The cycle is broken at its earliest span. */
  public static final int IN_CYCLE = 1 << 11;

  private SpanFlags() {}

  /** Returns the flag bits for a span kind. Unknown kinds map to unspecified. */
  public static int ofKind(int kind) {
    return kind >= 0 && kind <= KIND_MAX ? kind << KIND_SHIFT : 0;
  }

  /** Extracts the OTLP span kind from flags. */
  public static int kind(int flags) {
    return flags >> KIND_SHIFT & KIND_MASK;
  }
}
