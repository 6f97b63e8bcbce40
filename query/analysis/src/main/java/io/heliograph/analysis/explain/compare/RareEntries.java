package io.heliograph.analysis.explain.compare;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.storage.count.ValueCodes;
import io.heliograph.storage.page.BytesColumn;
import java.util.Arrays;

/**
 * Finds the entries of a column that are too rare to be kept, without comparing them: entries are
 * hashed into buckets, and all in a bucket with too few items are rare. So columns of high
 * cardinality, such as IDs, cost little. Confined to one thread.
 */
final class RareEntries {

  /** With at most this many distinct entries, all are kept. */
  static final int FEW = 256;

  private static final long SEED = 0x9E3779B97F4A7C15L;

  /** The bucket of each entry; empty if there are few. */
  private final int[] buckets;

  /** By bucket: how many items have one of its entries. */
  private final long[] sums;

  private final long all;
  private final boolean keepsAll;
  private long missed;

  /**
   * @param codes the value codes of byte strings
   * @param owners the index of each value's owner
   * @param weights the weight of each owner
   * @param all items of the page
   */
  RareEntries(ValueCodes codes, int[] owners, long[] weights, long all) {
    BytesColumn column = requireNonNull(codes.entries(), "byte strings");
    this.all = all;
    buckets = new int[column.entryCount() <= FEW ? 0 : column.entryCount()];
    sums = new long[Integer.highestOneBit(buckets.length)];
    for (int entry = 0; entry < buckets.length; entry++) {
      long hash = ByteHash.hash(column.data(), column.start(entry), column.length(entry), SEED);
      buckets[entry] = (int) hash & (sums.length - 1);
    }
    for (int value = 0; buckets.length > 0 && value < owners.length; value++) {
      sums[buckets[codes.code(value)]] += weights[owners[value]];
    }
    keepsAll = Arrays.stream(sums).filter(sum -> sum != 0).count() <= FEW;
  }

  boolean contains(int entry) {
    if (keepsAll || Frequency.isKept(sums[buckets[entry]], all)) {
      return false;
    }
    missed = PackedCounts.greatest(missed, sums[buckets[entry]]);
    return true;
  }

  /** An upper bound on the item count of any single entry that was found to be rare. */
  long missed() {
    return missed;
  }
}
