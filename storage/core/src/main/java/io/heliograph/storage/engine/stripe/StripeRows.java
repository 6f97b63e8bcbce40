package io.heliograph.storage.engine.stripe;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.maintenance.PageMerger;
import io.heliograph.storage.summary.Identifiers;
import io.heliograph.storage.view.LiveSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The rows of one stripe that are not yet in a page. Each store implements it. Confined to the
 * stripe's lane.
 */
public interface StripeRows extends AutoCloseable {

  /** The number of rows not yet written to a page. */
  int rowCount();

  default boolean isEmpty() {
    return rowCount() == 0;
  }

  /** The size of the rows, which decides when they are written and committed. */
  long sizeBytes();

  /** The memory that the rows and their buffers hold. It is reserved from the store's budget. */
  default long memoryBytes() {
    return sizeBytes();
  }

  /** Whether the stripe should write all rows to pages because of their size. */
  default boolean exceeds(long liveBytes) {
    return sizeBytes() >= liveBytes;
  }

  /** Immutable views of the rows, for searches. */
  List<? extends LiveSource> snapshot();

  /** Writes all rows to {@code sink} as pages. The rows stay readable until {@link #clear()}. */
  void cut(PageSink sink);

  /** Removes the rows after they were written to pages. */
  void clear();

  /** The identifiers in the pages that this store writes. May be called from any thread. */
  default Identifiers identifiers() {
    return Identifiers.NONE;
  }

  /**
   * Creates the mergers with which sealing combines the pages that have the same tally keys; empty
   * if pages stay as they were written. May be called from any thread.
   */
  default Optional<Function<PageSink, PageMerger>> mergers() {
    return Optional.empty();
  }

  /** The times of the rows in this store's pages; empty if only their summaries have times. */
  default Optional<Function<PageReader, LongColumn>> times() {
    return Optional.empty();
  }

  /** Releases buffers. */
  @Override
  void close();
}
