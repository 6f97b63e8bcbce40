package io.heliograph.storage.rollup;

import io.heliograph.storage.partition.format.PartitionState;
import java.util.List;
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

  /** Above this size, the growing rollups of a kind lose their sparse slices early. */
  public static final long GROWING_BYTES = 32L << 20;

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
    return map(coverage, hour -> hour.prune(coverage.endOffset(), summaries.partBytesPerRow()));
  }

  /** Returns the final rollup of a closed partition, all of whose pages this one covers. */
  public Rollup<H> finish(PartitionState closed, Summaries<?> summaries) {
    return map(coverage.whole(closed), hour -> hour.summed(summaries))
        .prune(summaries.partBytesPerRow());
  }

  /**
   * Drops the parts of a final rollup that take more than a number of bytes per row. A rollup that
   * is within that limit as a whole keeps all: the few late rows of a large partition would
   * otherwise have to be scanned, and downloaded, for each step that cuts their hour.
   */
  Rollup<H> prune(double bytesPerRow) {
    return (double) sizeBytes()
            <= bytesPerRow * (double) hours.stream().mapToLong(TimeSlice::rowCount).sum()
        ? this
        : map(coverage, hour -> hour.prune(Long.MAX_VALUE, bytesPerRow));
  }

  /** Returns a copy that does not need its file. */
  public Rollup<H> load() {
    return map(coverage, TimeSlice::load);
  }

  private Rollup<H> map(Coverage newCoverage, UnaryOperator<TimeSlice> change) {
    return new Rollup<>(newCoverage, header, hours.stream().map(change).toList());
  }
}
