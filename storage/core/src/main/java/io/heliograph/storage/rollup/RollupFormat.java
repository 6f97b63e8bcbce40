package io.heliograph.storage.rollup;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import java.util.Optional;

/**
 * The parts of a rollup file that differ between kinds. Immutable.
 *
 * @param <H> the header of a rollup
 */
public interface RollupFormat<H> {

  /** The magic and version of the files. */
  CheckedFile current();

  /** The name of the rollup in a thinned partition. */
  String frozenName();

  Summaries<?> summaries();

  /** See {@link RollupKind#isMerged}. */
  default boolean isMerged() {
    return true;
  }

  /**
   * Returns a rollup whose slices can be summed with those of another header, and whose header
   * serves both; empty if that header would be too large.
   */
  default Optional<Rollup<H>> alignWith(H other, Rollup<H> rollup) {
    return Optional.of(rollup);
  }

  /** The number of tables in a slice. */
  int tableCount();

  /**
   * Whether the tables of a slice with a single part are omitted, because they equal the part's.
   */
  boolean omitsRepeatedTables();

  void encode(H header, ByteOutput out);

  H decode(ByteInput in);
}
