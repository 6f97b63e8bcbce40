package io.heliograph.storage.rollup;

import io.heliograph.storage.page.RowSet;
import java.util.function.BiConsumer;

/** The summaries to which the rows of one page are added. Confined to one thread. */
public interface PageSlices<S> {

  /**
   * Divides the wanted rows by their time, and passes each non-empty part with its summary.
   *
   * @param adder must be immutable and must not refer to the page, because it may run later,
   *     repeatedly and on any thread. Those of {@linkplain RollupKind#isOnDemand on-demand} kinds
   *     are exempt
   */
  void forEach(BiConsumer<RowSet, S> adder);

  /** Declares memory that the adder holds, beyond a number for each row. */
  default void holds(long sizeBytes) {}
}
