package io.heliograph.query.admin;

import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.filter.LogFilters;
import io.heliograph.query.logql.ExactLineFilter;
import io.heliograph.query.records.Logs;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Deletes log records on all shards. The request is translated to a filter once, with the keys of
 * all shards, so it matches the records that a search with its query shows. Thread-safe.
 */
final class RecordDeletions {

  record Selection(Filter filter, TimeRange range) {}

  final ShardCall<Selection, DeletedRows> delete =
      ShardCall.of("logs.delete", Selection.class, DeletedRows.class, this::deleteIn).mutating();

  /**
   * Fails if a replica of the shard would delete different records. Releases up to 064b7a6 lack it.
   */
  final ShardCall<Selection, Boolean> check =
      ShardCall.of(
              "logs.check-deletion",
              Selection.class,
              Boolean.class,
              (_, _, records) -> checkReplicas(records))
          .light();

  private final Shards shards;
  private final Logs logs;
  private final ErrorPatternSeries patterns;
  private final RowDeletions rows;
  private final Budgets budgets;

  RecordDeletions(
      Shards shards, Logs logs, ErrorPatternSeries patterns, RowDeletions rows, Budgets budgets) {
    this.shards = shards;
    this.logs = logs;
    this.patterns = patterns;
    this.rows = rows;
    this.budgets = budgets;
  }

  private boolean checkReplicas(Selection records) {
    rows.checkLogFilter(records.filter);
    return true;
  }

  private DeletedRows deleteIn(LocalShard shard, Call call, Selection records)
      throws InterruptedException {
    rows.checkLogFilter(records.filter);
    CompletableFuture<DeletedSeries> series =
        patterns.delete(shard.metrics(), call.tenant(), records.filter, records.range);
    BooleanSupplier isCancelled = call.budget()::isAbandoned;
    DeletedRows deleted =
        PendingDeletion.await(
            rows.logRecords(call.tenant(), records.filter, records.range), isCancelled);
    List<String> ofSeries = PendingDeletion.await(series, isCancelled).unread();
    return new DeletedRows(
        deleted.count(), Stream.concat(deleted.unread().stream(), ofSeries.stream()).toList());
  }

  /** Runs a request without LogQL, which reads no records and so needs no query slot. */
  DeleteLogRecordsResponse delete(
      String tenant, DeleteLogRecordsRequest request, BooleanSupplier isCancelled) {
    try (SearchBudget budget = budgets.begin(isCancelled)) {
      return delete(new Call(TenantScope.all(tenant), budget), request);
    }
  }

  /**
   * Fails before anything is deleted if a shard is known to be unavailable, or is too old for the
   * filter.
   */
  DeleteLogRecordsResponse delete(Call call, DeleteLogRecordsRequest request) {
    Call allShardsCall =
        call.shards().policy().needsAll() ? call : new Call(call.scope(), call.budget());
    Selection records = selection(allShardsCall, request);
    shards.requireReady();
    if (shards.allIfKnown(allShardsCall, check, records).isEmpty()) {
      TextDeletions.check(records.filter, List.of("the servers of all shards"));
    }
    DeleteLogRecordsResponse.Builder response = DeleteLogRecordsResponse.newBuilder();
    for (DeletedRows deleted : shards.all(allShardsCall, delete, records).values()) {
      response
          .setDeletedCount(response.getDeletedCount() + deleted.count())
          .addAllWarnings(deleted.unread());
    }
    return response.addAllUnsearchedPlaces(UnsearchedPlaces.ALL).build();
  }

  private Selection selection(Call call, DeleteLogRecordsRequest request) {
    TimeRange range = DeletionChecks.range(request.getRange());
    DeletionChecks.rejectEmptyParts(request.getFilter());
    Filter filter = LogFilters.of(request.getFilter(), request.getQuery(), logs.seenKeys(call));
    if (!request.getLogql().isEmpty()) {
      filter = Filter.and(filter, ExactLineFilter.of(logs, call, request.getLogql(), range));
    }
    DeletionRequests.check(filter);
    return new Selection(filter, range);
  }
}
