package io.heliograph.query.admin;

import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.cache.ChangedStore;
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
import io.heliograph.storage.filter.TextRules;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Deletes log records on all shards. The request is translated to a filter once, with the keys of
 * all shards, as for a search with its query. Thread-safe.
 */
final class RecordDeletions {

  /** Selects records by the rules {@link TextRules#V2}, which are the only ones of 6fe9f85. */
  record Selection(Filter filter, TimeRange range) {

    RecordSelection withRules() {
      return new RecordSelection(filter, range, TextRules.V2);
    }
  }

  /**
   * @param escapedCount the remaining records that match only by the second reading of escapes
   */
  record Deleted(DeletedRows rows, long escapedCount) {}

  private final ShardCall<Selection, DeletedRows> delete =
      ShardCall.of(
              "logs.delete",
              Selection.class,
              DeletedRows.class,
              (_, call, records) -> deleteIn(call, records.withRules()))
          .mutating();

  /**
   * Fails if a replica of the shard would delete different records. Releases up to 064b7a6 lack it.
   */
  private final ShardCall<Selection, Boolean> check =
      ShardCall.of(
              "logs.check-deletion",
              Selection.class,
              Boolean.class,
              (_, _, records) -> checkReplicas(records.withRules()))
          .light();

  /** Other rules need their own methods, because an older shard would ignore a new field. */
  private final ShardCall<RecordSelection, Deleted> deleteByRules =
      ShardCall.of(
              "logs.delete-by-rules", RecordSelection.class, Deleted.class, this::deleteAndCount)
          .mutating();

  private final ShardCall<RecordSelection, Boolean> checkRules =
      ShardCall.of(
              "logs.check-deletion-rules",
              RecordSelection.class,
              Boolean.class,
              (_, _, records) -> checkReplicas(records))
          .light();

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
    return List.of(check, delete, checkRules, deleteByRules);
  }

  private boolean checkReplicas(RecordSelection records) {
    rows.checkLogFilter(records.filter(), records.rules());
    return true;
  }

  /** A user who deletes a secret must learn that a search still finds it. */
  private Deleted deleteAndCount(LocalShard shard, Call call, RecordSelection records)
      throws InterruptedException {
    DeletedRows deleted = deleteIn(call, records);
    if (!records.sparesEscaped()) {
      return new Deleted(deleted, 0);
    }
    // The deletion may have used up the time of the call's budget.
    try (SearchBudget budget = budgets.begin(call.budget()::isAbandoned)) {
      PreviewDeletionResponse left =
          DeletionPreviews.recordsIn(
              shard, new Call(call.scope(), budget), records.forReplicas(rows));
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

  private DeletedRows deleteIn(Call call, RecordSelection requested) throws InterruptedException {
    Filter filter = requested.filter();
    rows.checkLogFilter(filter, requested.rules());
    RecordSelection records = requested.forReplicas(rows);
    BooleanSupplier isCancelled = call.budget()::isAbandoned;
    DeletedRows deleted =
        PendingDeletion.await(
            rows.logRecords(call.tenant(), filter, records.range(), records.rules()), isCancelled);
    return new DeletedRows(
        deleted.count(),
        Stream.of(deleted.unread(), records.upgradeWarnings()).flatMap(List::stream).toList());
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
    Call allShardsCall = needingAllShards(call);
    RecordSelection records = selection(allShardsCall, request);
    shards.requireReady();
    checkShards(allShardsCall, records);
    DeleteLogRecordsResponse.Builder response = DeleteLogRecordsResponse.newBuilder();
    response.addAllWarnings(copies.delete(call.tenant(), ChangedStore.LOGS, records).unread());
    for (Deleted deleted : deleteOnShards(allShardsCall, records)) {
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

  private List<Deleted> deleteOnShards(Call call, RecordSelection records) {
    if (records.rules() != TextRules.V2) {
      return shards.all(call, deleteByRules, records).values();
    }
    return shards
        .all(call, delete, new Selection(records.filter(), records.range()))
        .values()
        .stream()
        .map(deleted -> new Deleted(deleted, 0))
        .toList();
  }

  /** Fails if a server would delete other records than this one. */
  void checkShards(Call call, RecordSelection records) {
    List<String> older = List.of("the servers of all shards");
    if (shards
        .allIfKnown(call, check, new Selection(records.filter(), records.range()))
        .isEmpty()) {
      TextDeletions.check(records.filter(), older);
    }
    if (records.rules() != TextRules.V2 && shards.allIfKnown(call, checkRules, records).isEmpty()) {
      TextDeletions.check(records.rules(), older);
    }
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
    return new RecordSelection(
        filter, range, TextDeletions.rules(filter, request.getIncludeEscaped()));
  }
}
