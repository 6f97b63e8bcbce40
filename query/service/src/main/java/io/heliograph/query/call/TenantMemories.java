package io.heliograph.query.call;

import com.google.common.collect.MapMaker;
import io.heliograph.base.process.MemoryBudget;
import java.util.concurrent.ConcurrentMap;

/**
 * Gives each tenant one part of the query memory, for all of its requests, queries, tails, exports
 * and unread responses. Thread-safe.
 */
final class TenantMemories {

  private final MemoryBudget pool;

  /** Each reservation's owner refers to its part, so only an empty part is collected. */
  private final ConcurrentMap<String, MemoryBudget> parts = new MapMaker().weakValues().makeMap();

  /**
   * @param pool a shared budget, of which no part can take all that is free
   */
  TenantMemories(MemoryBudget pool) {
    this.pool = pool;
  }

  MemoryBudget of(String tenant) {
    return parts.computeIfAbsent(tenant, _ -> pool.part(pool.limitBytes()));
  }
}
