package io.heliograph.logindex.pattern;

import io.heliograph.storage.page.ByteHash;

/**
 * Samples records. All records at warning level or above are kept, because they are few and each
 * may matter. Of the others, one in {@code interval} is kept, with that weight. Records are
 * selected by hash, because messages often repeat in a cycle. Immutable.
 *
 * @param interval the sampling interval; 1 keeps all records
 */
record RecordSampler(int interval) {

  static final RecordSampler ALL = new RecordSampler(1);

  /** The lowest OTLP severity number of a warning. */
  private static final int WARNING = 13;

  /**
   * Returns the sampler that keeps about the wanted number of records.
   *
   * @param wanted the wanted number of records, at least 1
   */
  static RecordSampler of(long records, long wanted) {
    return new RecordSampler(Math.clamp(records / wanted, 1, Integer.MAX_VALUE));
  }

  /** Returns the number of records that a row represents, or 0 if it is not sampled. */
  int weight(int row, long unixNanos, long severity) {
    if (interval == 1 || severity >= WARNING) {
      return 1;
    }
    return Long.remainderUnsigned(ByteHash.hash(unixNanos, row), interval) == 0 ? interval : 0;
  }
}
