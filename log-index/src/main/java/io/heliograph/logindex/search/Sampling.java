package io.heliograph.logindex.search;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.math.LongMath;

/**
 * Bounds the work of an aggregation whose counts may be estimates. Immutable.
 *
 * @param records the approximate number of matching records to read; a query whose candidate pages
 *     have at most four times as many rows is exact
 */
public record Sampling(long records) {

  /** Reads all records. */
  public static final Sampling NONE = new Sampling(Long.MAX_VALUE);

  /** Keeps facets and patterns interactive. */
  public static final Sampling DEFAULT = new Sampling(125_000);

  /** For keys and streams, which cost little per record, and of which the rare ones matter. */
  public static final Sampling LARGE = new Sampling(500_000);

  public Sampling {
    checkArgument(records > 0, "invalid number of sampled records: %s (expected: > 0)", records);
  }

  /** The most rows of candidate pages that are read without sampling. */
  public long exactRowsMax() {
    return LongMath.saturatedMultiply(records, 4);
  }
}
