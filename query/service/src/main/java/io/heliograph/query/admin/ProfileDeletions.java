package io.heliograph.query.admin;

import io.heliograph.api.v1.DeleteProfilesResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.deletion.DeletedRows;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Deletes samples of profiles on every shard. Thread-safe. */
final class ProfileDeletions {

  final ShardCall<ItemSelection, DeletedRows> delete =
      ShardCall.of("profiles.delete", ItemSelection.class, DeletedRows.class, this::deleteOnShard)
          .mutating();

  private final Shards shards;
  private final CopyDeletions copies;
  private final RowDeletions rows;
  private final Budgets budgets;

  ProfileDeletions(Shards shards, CopyDeletions copies, RowDeletions rows, Budgets budgets) {
    this.copies = copies;
    this.shards = shards;
    this.rows = rows;
    this.budgets = budgets;
  }

  DeleteProfilesResponse delete(
      String tenant, ItemSelection selected, BooleanSupplier isCancelled) {
    List<String> ofCopies = copies.delete(tenant, Signal.PROFILES, selected).unread();
    try (SearchBudget budget = budgets.begin(isCancelled)) {
      List<DeletedRows> all =
          shards.all(new Call(TenantScope.all(tenant), budget), delete, selected).values();
      return DeleteProfilesResponse.newBuilder()
          .setDeletedCount(all.stream().mapToLong(DeletedRows::count).sum())
          .addAllWarnings(all.stream().flatMap(ofShard -> ofShard.unread().stream()).toList())
          .addAllWarnings(ofCopies)
          .addAllUnsearchedPlaces(UnsearchedPlaces.ALL)
          .build();
    }
  }

  private DeletedRows deleteOnShard(LocalShard shard, Call call, ItemSelection selected)
      throws InterruptedException {
    return PendingDeletion.await(
        rows.profiles(call.tenant(), selected.filter(), selected.range()),
        call.budget()::isAbandoned);
  }
}
