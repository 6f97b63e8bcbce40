package io.heliograph.storage.rollup;

import io.heliograph.storage.page.RowSet;
import java.util.function.BiConsumer;

/** The summaries to which the rows of one page are added. Confined to one thread. */
public interface PageSlices<S> {

  /** Divides the wanted rows by their time, and passes each non-empty part with its summary. */
  void forEach(BiConsumer<RowSet, S> adder);
}
