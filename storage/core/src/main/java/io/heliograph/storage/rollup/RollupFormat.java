package io.heliograph.storage.rollup;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.encoding.CheckedFile;

/**
 * The parts of a rollup file that differ between kinds. Immutable.
 *
 * @param <H> the header of a rollup
 */
public interface RollupFormat<H> {

  /** The magic and version of the files that are written. */
  CheckedFile current();

  /** Whether files of an older version can be read. */
  default boolean isReadable(int olderVersion) {
    return false;
  }

  Summaries<?> summaries();

  /** The number of tables in a slice. */
  int tableCount();

  /**
   * Whether the tables of a slice with a single part are omitted, because they equal the part's.
   */
  boolean omitsRepeatedTables();

  void encode(H header, ByteOutput out);

  H decode(ByteInput in, int version);
}
