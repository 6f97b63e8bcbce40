package io.heliograph.storage.engine.shard;

import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.summary.Identifiers;
import io.heliograph.storage.view.LiveSource;
import java.util.List;

/**
 * The rows of one shard that are in no page yet: the store's part of a shard. Confined to the
 * shard's lane.
 */
public interface ShardRows extends AutoCloseable {

  /** Rows that were added and not yet given to a page. */
  int rowCount();

  default boolean isEmpty() {
    return rowCount() == 0;
  }

  /** Bytes of memory that the rows hold. */
  long sizeBytes();

  /** Immutable views of the rows, for searches. */
  List<? extends LiveSource> snapshot();

  /** Gives all rows to {@code sink} as pages. The rows stay readable until {@link #clear()}. */
  void cut(PageSink sink);

  /** Forgets the rows, which are in pages now. */
  void clear();

  /** The identifiers of the pages that it makes. Any thread. */
  default Identifiers identifiers() {
    return Identifiers.NONE;
  }

  /** Gives back buffers. */
  @Override
  void close();
}
