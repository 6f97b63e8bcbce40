package io.heliograph.storage.rollup;

import com.google.common.collect.Iterables;
import io.heliograph.storage.partition.format.PartitionState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The summaries of some pages of one partition, or of the members of a {@link MergeGroup}.
 * Immutable.
 *
 * @param header what the slices share, such as a dictionary
 * @param hours the top level of slices, oldest first
 */
public record Rollup<H>(Coverage coverage, H header, List<TimeSlice> hours) {

  /** Bounds the memory for random timestamps: a rollup does not grow beyond this many hours. */
  public static final int HOURS_MAX = 10_000;

  /** A rollup of this size stops growing, and a merged one is not written. */
  static final long BYTES_MAX = 64L << 20;

  public Rollup {
    hours = List.copyOf(hours);
  }

  /** A rollup that covers no page. */
  public static <H> Rollup<H> empty(H header) {
    return new Rollup<>(Coverage.NONE, header, List.of());
  }

  public Rollup<H> withHeader(H next) {
    return new Rollup<>(coverage, next, hours);
  }

  public long sizeBytes() {
    return hours.stream().mapToLong(TimeSlice::sizeBytes).sum();
  }

  /** Prunes all slices but those of the latest update, which are probably still growing. */
  public Rollup<H> pruneOlder(Summaries<?> summaries) {
    return pruneOlder(summaries, largeParts(summaries));
  }

  private Rollup<H> pruneOlder(Summaries<?> summaries, int largeParts) {
    return new SlicePruning(coverage.endOffset(), summaries.partBytesPerRow(), largeParts)
        .apply(this);
  }

  private static int largeParts(Summaries<?> summaries) {
    return summaries.keepsLargeParts() ? SlicePruning.LARGE_PARTS_MAX : 0;
  }

  /** Prunes a growing rollup as far as {@link Summaries#growingBytes} requires. */
  public Rollup<H> pruneToFit(Summaries<?> summaries) {
    return Iterables.getOnlyElement(pruneToFit(Map.of(coverage, this), summaries).values());
  }

  /**
   * As {@link #pruneToFit(Summaries)}, for rollups that share the memory. They may still not fit.
   */
  static <K, H> Map<K, Rollup<H>> pruneToFit(Map<K, Rollup<H>> rollups, Summaries<?> summaries) {
    Map<K, Rollup<H>> pruned = new HashMap<>(rollups);
    for (int count = largeParts(summaries);
        count >= 0 && !fit(pruned.values(), summaries);
        count -= 1 + count / 8) {
      int largeParts = count;
      pruned.replaceAll((_, each) -> each.pruneOlder(summaries, largeParts));
    }
    return pruned;
  }

  static <H> boolean fit(Collection<Rollup<H>> rollups, Summaries<?> summaries) {
    return rollups.stream().mapToLong(Rollup::sizeBytes).sum() <= summaries.growingBytes();
  }

  /** Returns the final rollup of a closed partition, all of whose pages this one covers. */
  public Rollup<H> finish(PartitionState closed, Summaries<?> summaries) {
    return map(coverage.whole(closed), hour -> hour.summed(summaries))
        .prune(summaries.partBytesPerRow(), largeParts(summaries));
  }

  /**
   * Drops the parts of a final rollup that take more than a number of bytes per row. A rollup that
   * is within that limit as a whole keeps all: the few late rows of a large partition would
   * otherwise have to be scanned, and downloaded, for each step that cuts their hour.
   */
  public Rollup<H> prune(double bytesPerRow) {
    return prune(bytesPerRow, 0);
  }

  private Rollup<H> prune(double bytesPerRow, int largeParts) {
    return isWithin(bytesPerRow)
        ? this
        : new SlicePruning(Long.MAX_VALUE, bytesPerRow, largeParts).apply(this);
  }

  /** As {@link #prune(double)}, but large parts of a minute or more stay. */
  Rollup<H> pruneNarrowest(double bytesPerRow) {
    return isWithin(bytesPerRow) ? this : SlicePruning.ofNarrowest(bytesPerRow).apply(this);
  }

  private boolean isWithin(double bytesPerRow) {
    return (double) sizeBytes()
        <= bytesPerRow * (double) hours.stream().mapToLong(TimeSlice::rowCount).sum();
  }

  /** Returns a copy that does not need its file. */
  public Rollup<H> load() {
    return map(coverage, TimeSlice::load);
  }

  private Rollup<H> map(Coverage newCoverage, UnaryOperator<TimeSlice> change) {
    return new Rollup<>(newCoverage, header, hours.stream().map(change).toList());
  }
}
