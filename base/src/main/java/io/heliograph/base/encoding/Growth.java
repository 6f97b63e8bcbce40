package io.heliograph.base.encoding;

/** The growth policy for arrays that are appended to. */
public final class Growth {

  /** The largest array length that every JVM can allocate. */
  private static final int MAX_ARRAY = Integer.MAX_VALUE - 16;

  private Growth() {}

  /** A new length of at least {@code needed}, usually twice {@code current}. */
  public static int size(int current, int needed) {
    if (needed < 0 || needed > MAX_ARRAY) {
      throw new IllegalStateException("array is too large: " + needed + " (expected: < 2 Gi)");
    }
    return (int) Math.min(Math.max((long) current * 2, needed), MAX_ARRAY);
  }
}
