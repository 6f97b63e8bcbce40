package io.heliograph.query.call;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.budget.SearchBudget;

/**
 * The scope and budget of a call.
 *
 * @param scope the data that the call may read
 * @param budget covers all reads of the call. It is closed when the call ends, and expires early if
 *     the client disconnects
 * @param mayUseCache whether the call may read and fill the result cache
 * @param shards the call's requirements on shards, and their warnings
 */
public record Call(TenantScope scope, SearchBudget budget, boolean mayUseCache, CallShards shards) {

  /** A call that bypasses the result cache, and fails if a shard is missing. */
  public Call(TenantScope scope, SearchBudget budget) {
    this(scope, budget, false, new CallShards(CallShards.Policy.COMPLETE));
  }

  public String tenant() {
    return scope.tenant();
  }
}
