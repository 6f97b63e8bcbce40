package io.heliograph.query;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.feature.Precomputing;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.storage.budget.SearchBudget;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the APIs that precompute results, as a viewer of each whole tenant would. Thread-safe. */
record Precomputation(QueryContext context, List<Precomputing> apis) {

  private static final Logger log = LoggerFactory.getLogger(Precomputation.class);

  void run(BooleanSupplier isAbandoned) {
    for (String tenant : context.documents().tenants()) {
      apis.forEach(api -> run(api, tenant, isAbandoned));
    }
  }

  private void run(Precomputing api, String tenant, BooleanSupplier isAbandoned) {
    ServiceScope all =
        ServiceScope.ALL.knowing(() -> context.shards().local().traces().serviceNames(tenant));
    try (SearchBudget budget = context.backgroundBudgets().begin(isAbandoned)) {
      CallShards shards = new CallShards(CallShards.Policy.PARTIAL);
      shards.readsWith(budget);
      api.precompute(new Call(new TenantScope(tenant, all), budget, true, shards));
    } catch (RuntimeException e) {
      // A viewer's request computes the result itself, and reports a failure.
      log.debug("could not precompute the results of tenant {}", tenant, e);
    }
  }
}
