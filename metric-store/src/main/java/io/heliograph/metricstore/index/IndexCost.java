package io.heliograph.metricstore.index;

/**
 * The relative costs of the steps of a selection, where visiting one posting of a term costs 1.
 * They choose between plans, and never change a result.
 */
public final class IndexCost {

  /** Reaching a series through the postings of a part, and testing its ordinals. */
  public static final long SERIES = 16;

  /** Decoding and testing the value of a term. */
  public static final long TERM = 32;

  /** Reading a part, and finding an attribute in it. */
  public static final long PART = 128;

  /** Decoding all fields or attributes of a part. */
  public static final long WHOLE_PART = 512;

  private IndexCost() {}
}
