package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.Downscale;
import io.heliograph.analysis.explain.compare.PackedCounts;
import java.util.List;

/**
 * The size of a sample of both sets.
 *
 * @param items {@link PackedCounts} of the items that were read
 * @param selectionShare the fraction of the selection that was read, in (0, 1], as {@code
 *     baselineShare} is for the other set. An estimate if below 1
 */
record SampleSize(long items, double selectionShare, double baselineShare) {

  /**
   * The size of the union of several shards' samples. Each is scaled down to the smallest share;
   * otherwise the items of a small shard, which is read in full, would outweigh those of a large
   * one.
   */
  static SampleSize union(List<SampleSize> parts) {
    SampleSize smallest =
        new SampleSize(
            0,
            parts.stream().mapToDouble(SampleSize::selectionShare).min().orElse(1),
            parts.stream().mapToDouble(SampleSize::baselineShare).min().orElse(1));
    long items = parts.stream().mapToLong(part -> part.scaleTo(smallest).apply(part.items)).sum();
    return new SampleSize(items, smallest.selectionShare, smallest.baselineShare);
  }

  /** Adds a sample of the other set. */
  SampleSize plus(SampleSize other) {
    return new SampleSize(
        items + other.items,
        selectionShare * other.selectionShare,
        baselineShare * other.baselineShare);
  }

  /** Converts the counts of this sample to those of a sample with lesser or equal shares. */
  Downscale scaleTo(SampleSize smallest) {
    return new Downscale(
        smallest.selectionShare / selectionShare, smallest.baselineShare / baselineShare);
  }

  /** The fraction of both sets' items that was read, in (0, 1]. An estimate if below 1. */
  double share() {
    double selection = PackedCounts.selection(items);
    double baseline = PackedCounts.baseline(items);
    double all = selection / selectionShare + baseline / baselineShare;
    return all == 0 ? 1 : (selection + baseline) / all;
  }
}
