package io.heliograph.query.admin;

import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.filter.LogFilters;
import io.heliograph.query.logql.ExactLineFilter;
import io.heliograph.query.records.Logs;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Deletes log records on all shards. The request is translated to a filter once, with the keys of
 * all shards, as for a search with its query. Thread-safe.
 */
final class RecordDeletions {

  /**
   * @param escapedCount the remaining records that match only by the second reading of escapes
   */
  record Deleted(DeletedRows rows, long escapedCount) {}

  private final ShardCall<RecordSelection, Deleted> delete =
      ShardCall.of(
              "logs.delete-records", RecordSelection.class, Deleted.class, this::deleteAndCount)
          .mutating();

  private final Shards shards;
  private final Logs logs;
  private final CopyDeletions copies;
  private final RowDeletions rows;
  private final Budgets budgets;

  RecordDeletions(
      Shards shards, Logs logs, CopyDeletions copies, RowDeletions rows, Budgets budgets) {
    this.shards = shards;
    this.logs = logs;
    this.copies = copies;
    this.rows = rows;
    this.budgets = budgets;
  }

  List<ShardMethod> shardMethods() {
    return List.of(delete);
  }

  /** A user who deletes a secret must learn that a search still finds it. */
  Deleted deleteAndCount(LocalShard shard, Call call, RecordSelection records)
      throws InterruptedException {
    DeletedRows deleted =
        PendingDeletion.await(
            rows.logRecords(
                call.tenant(), records.filter(), records.range(), records.includesEscaped()),
            call.budget()::isAbandoned);
    if (records.includesEscaped()) {
      return new Deleted(deleted, 0);
    }
    // The deletion may have used up the time of the call's budget.
    try (SearchBudget budget = budgets.begin(call.budget()::isAbandoned)) {
      PreviewDeletionResponse left =
          DeletionPreviews.recordsIn(shard, new Call(call.scope(), budget), records);
      Stream<String> uncounted =
          left.getWarningsList().stream()
              .map(reason ->
                  "records that match only after an escape may remain uncounted: " + reason);
      return new Deleted(
          new DeletedRows(
              deleted.count(), Stream.concat(deleted.unread().stream(), uncounted).toList()),
          left.getEscaped().getCount());
    }
  }

  /** Runs a request without LogQL, which reads no records and so needs no query slot. */
  DeleteLogRecordsResponse delete(
      String tenant, DeleteLogRecordsRequest request, BooleanSupplier isCancelled) {
    try (SearchBudget budget = budgets.begin(isCancelled)) {
      return delete(new Call(TenantScope.all(tenant), budget), request);
    }
  }

  /** Fails before anything is deleted if a shard is known to be unavailable. */
  DeleteLogRecordsResponse delete(Call call, DeleteLogRecordsRequest request) {
    Call allShardsCall = needingAllShards(call);
    RecordSelection records = selection(allShardsCall, request);
    shards.requireReady();
    DeleteLogRecordsResponse.Builder response = DeleteLogRecordsResponse.newBuilder();
    response.addAllWarnings(copies.delete(call.tenant(), Signal.LOGS, records).unread());
    for (Deleted deleted : shards.all(allShardsCall, delete, records).values()) {
      response
          .setDeletedCount(response.getDeletedCount() + deleted.rows.count())
          .setEscapedCount(response.getEscapedCount() + deleted.escapedCount)
          .addAllWarnings(deleted.rows.unread());
    }
    if (response.getEscapedCount() > 0) {
      response.addWarnings(
          "log records remain that match only after an escape, such as \\n or #012: "
              + response.getEscapedCount()
              + "; preview them, and set include_escaped (--include-escaped) to delete them too");
    }
    return response.addAllUnsearchedPlaces(UnsearchedPlaces.ALL).build();
  }

  private static Call needingAllShards(Call call) {
    return call.shards().policy().needsAll() ? call : new Call(call.scope(), call.budget());
  }

  RecordSelection selection(Call call, DeleteLogRecordsRequest request) {
    TimeRange range = DeletionChecks.range(request.getRange());
    DeletionChecks.rejectEmptyParts(request.getFilter());
    Filter filter = LogFilters.of(request.getFilter(), request.getQuery(), logs.seenKeys(call));
    if (!request.getLogql().isEmpty()) {
      filter =
          Filter.and(
              filter, ExactLineFilter.of(logs, needingAllShards(call), request.getLogql(), range));
    }
    DeletionRequests.check(filter);
    return RecordSelection.of(filter, range, request.getIncludeEscaped());
  }
}
