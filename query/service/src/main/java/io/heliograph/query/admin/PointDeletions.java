package io.heliograph.query.admin;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Deletes data points on every shard. Thread-safe. */
final class PointDeletions {

  record Request(Filter series, TimeRange range) {}

  final ShardCall<Request, DeletedSeries> delete =
      ShardCall.of("metrics.delete", Request.class, DeletedSeries.class, this::deleteOnShard)
          .mutating();

  private final Shards shards;
  private final RowDeletions rows;
  private final Budgets budgets;

  PointDeletions(Shards shards, RowDeletions rows, Budgets budgets) {
    this.shards = shards;
    this.rows = rows;
    this.budgets = budgets;
  }

  /** A series counts once for each shard that had points of it. */
  DeletedSeries delete(String tenant, Filter filter, TimeRange range, BooleanSupplier isCancelled) {
    shards.requireReady();
    try (SearchBudget budget = budgets.begin(isCancelled)) {
      return shards
          .all(new Call(TenantScope.all(tenant), budget), delete, new Request(filter, range))
          .merge(all -> all.stream().reduce(new DeletedSeries(0, List.of()), DeletedSeries::plus));
    }
  }

  private DeletedSeries deleteOnShard(LocalShard shard, Call call, Request request)
      throws InterruptedException {
    return PendingDeletion.await(
        rows.dataPoints(call.tenant(), request.series, request.range), call.budget()::isAbandoned);
  }
}
