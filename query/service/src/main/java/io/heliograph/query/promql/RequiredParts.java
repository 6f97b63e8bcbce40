package io.heliograph.query.promql;

import io.heliograph.metricstore.index.PartSet;

/** A way to find parts of which every matching series has at least one. */
interface RequiredParts {

  /** The estimated {@link IndexCost} of {@link #find}; {@link Long#MAX_VALUE} if it cannot work. */
  long cost();

  /**
   * Completes a cost that was only a lower bound. For example, {@code cluster=~"prod.*"} has to
   * test the values of its label to learn that it has a million postings.
   *
   * @param costMax counting may stop at this cost
   * @return false if the cost was complete already
   */
  default boolean completeCost(long costMax) {
    return false;
  }

  PartSet find();
}
