package io.heliograph.base.limit;

import java.util.List;

/**
 * Reports the use of the limits that a component enforces. The server polls its sources every 10 s,
 * and publishes the results in its API and its metrics.
 */
@FunctionalInterface
public interface LimitSource {

  /**
   * Returns the current uses of all tenants. Of several with the same limit and tenant, only the
   * fullest is published. Runs on a background thread, so it may take a lock, but must not query.
   */
  List<LimitUse> limitUses();
}
