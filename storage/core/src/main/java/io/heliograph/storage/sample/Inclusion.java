package io.heliograph.storage.sample;

import io.heliograph.base.encoding.ByteHash;

/**
 * Decides which rows a sample has, and what they count for.
 *
 * <p>Rows are chosen in <i>units</i>, such as traces. A unit is a 48-bit hash. A sample has a
 * <i>shift</i>, and each row has a <i>boost</i>, which is higher for important rows. The row is in
 * the sample if its unit begins with at least (shift - boost) zero bits. For example, at shift 7 an
 * ordinary trace needs 7 zeros and counts as 128 traces. A failed one with boost 3 needs 4 zeros
 * and counts as 16.
 *
 * <p>A sample therefore contains every sample with a higher shift, and samples merge by filtering.
 */
public final class Inclusion {

  /** The highest boost of a span. The list of omitted traces doubles with each further step. */
  public static final int TRACE_BOOST_MAX = 4;

  private static final int UNUSED_BITS = 16;

  /** Makes the sample independent of shards, lanes and retention rules. */
  private static final long SALT = 0x5341_4d50_4c49_4e47L;

  private Inclusion() {}

  /** The unit of a key. Stored samples depend on it, so a change needs a new format version. */
  public static long unit(long key) {
    // One round leaves the leading bits of consecutive keys evenly spaced.
    return ByteHash.hash(ByteHash.hash(key, SALT), SALT) >>> UNUSED_BITS;
  }

  static boolean includes(long unit, int boost, int shift) {
    return Long.numberOfLeadingZeros(unit) - UNUSED_BITS + boost >= shift;
  }

  /** The inverse of the probability that a row is included. */
  static long weight(int boost, int shift) {
    return 1L << Math.max(0, shift - boost);
  }
}
