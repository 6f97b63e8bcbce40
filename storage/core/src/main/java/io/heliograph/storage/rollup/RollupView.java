package io.heliograph.storage.rollup;

import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rollups of one kind at one moment. A query takes its view before its snapshot, so that no
 * rollup in memory has counted rows that the snapshot lacks. Immutable.
 */
public interface RollupView<H> {

  RollupDirectory<H> files();

  /**
   * Applies a function to the rollup of a partition that is not thinned; empty if it has none.
   *
   * @param range the rollup may omit new pages outside it
   */
  <T> Optional<T> read(
      PartitionPages partition, TimeRange range, Function<Rollup<H>, Optional<T>> reader);

  /** Changes whenever rows of other partitions change a partition's rollup. */
  default long generation(Path partition) {
    return 0;
  }

  /** Whether a partition is closed, and its rollup covers all its pages. */
  default boolean isWhole(PartitionPages partition) {
    return partition.partition().state().isClosed()
        && files()
            .coverage(partition.directory())
            .filter(coverage -> coverage.isWhole(partition.partition()))
            .isPresent();
  }
}
