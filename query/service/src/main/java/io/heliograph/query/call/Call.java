package io.heliograph.query.call;

import io.heliograph.storage.budget.SearchBudget;

/**
 * The tenant and budget of a call.
 *
 * @param tenant whose data it reads
 * @param budget of everything that it reads; closed when the call ends. It ends early when the
 *     client has gone
 * @param mayUseCache whether it may read and fill the result cache
 */
public record Call(String tenant, SearchBudget budget, boolean mayUseCache) {

  /** A call that bypasses the result cache. */
  public Call(String tenant, SearchBudget budget) {
    this(tenant, budget, false);
  }
}
