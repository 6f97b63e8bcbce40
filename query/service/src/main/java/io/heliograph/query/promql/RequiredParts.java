package io.heliograph.query.promql;

import io.heliograph.metricstore.index.PartSet;
import java.util.Optional;

/** A way to find parts of which every matching series has at least one. */
interface RequiredParts {

  /** The estimated {@link IndexCost} of {@link #find}; {@link Long#MAX_VALUE} if it cannot work. */
  long cost();

  /** Returns the parts; empty if that turns out to take more postings than the limit. */
  Optional<PartSet> find(long postingsMax);
}
