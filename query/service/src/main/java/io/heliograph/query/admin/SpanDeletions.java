package io.heliograph.query.admin;

import io.grpc.Status;
import io.heliograph.api.v1.DeleteSpansResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Deletes spans on every shard, and the span metrics with label values that only those spans had.
 * Thread-safe.
 */
final class SpanDeletions {

  /**
   * @param series selects the span metrics to delete; empty for none
   */
  record Request(Filter spans, TimeRange range, Optional<Filter> series) {}

  record Deleted(long spans, long series, List<String> warnings) {}

  final ShardCall<Request, Deleted> delete =
      ShardCall.of("traces.delete", Request.class, Deleted.class, this::deleteOnShard).mutating();

  private final Shards shards;
  private final DerivedSeries derived;
  private final CopyDeletions copies;
  private final RowDeletions rows;
  private final Budgets budgets;

  SpanDeletions(
      Shards shards,
      DerivedSeries derived,
      CopyDeletions copies,
      RowDeletions rows,
      Budgets budgets) {
    this.shards = shards;
    this.derived = derived;
    this.copies = copies;
    this.rows = rows;
    this.budgets = budgets;
  }

  DeleteSpansResponse delete(
      String tenant, Filter filter, TimeRange range, BooleanSupplier isCancelled) {
    shards.requireReady();
    DerivedSeries.Plan plan;
    try (SearchBudget budget = budgets.begin(isCancelled)) {
      plan = derived.plan(new Call(TenantScope.all(tenant), budget), filter, range);
    }
    if (isCancelled.getAsBoolean()) {
      // Without the spans, a retry could not find the names that the search has not reached.
      throw Status.CANCELLED.asRuntimeException();
    }
    DeletedSeries ofCopies = copies.delete(tenant, Signal.TRACES, new ItemSelection(filter, range));
    List<Deleted> deleted;
    try (SearchBudget budget = budgets.begin(isCancelled)) {
      deleted =
          shards
              .all(
                  new Call(TenantScope.all(tenant), budget),
                  delete,
                  new Request(filter, range, plan.filter()))
              .values();
    }
    return DeleteSpansResponse.newBuilder()
        .setDeletedCount(deleted.stream().mapToLong(Deleted::spans).sum())
        .setMetricSeriesCount(ofCopies.count() + deleted.stream().mapToLong(Deleted::series).sum())
        .addAllWarnings(
            deleted.stream().flatMap(shard -> shard.warnings().stream()).distinct().toList())
        .addAllWarnings(ofCopies.unread())
        .addAllWarnings(Warning.texts(plan.warnings()))
        .addAllUnsearchedPlaces(UnsearchedPlaces.ALL)
        .build();
  }

  private Deleted deleteOnShard(LocalShard shard, Call call, Request request)
      throws InterruptedException {

    // Delete the series first: after a crash in between, a retry still finds the spans. A point is
    // later than the start of its spans, so the range has no end.
    TimeRange points = new TimeRange(request.range().startUnixNanos(), Long.MAX_VALUE);
    CompletableFuture<DeletedSeries> pending =
        request
            .series()
            .map(ofSeries -> rows.dataPoints(call.tenant(), ofSeries, points))
            .orElseGet(() -> CompletableFuture.completedFuture(new DeletedSeries(0, List.of())));
    BooleanSupplier isCancelled = call.budget()::isAbandoned;
    DeletedRows spans =
        PendingDeletion.await(
            rows.spans(call.tenant(), request.spans(), request.range()), isCancelled);
    DeletedSeries series = PendingDeletion.await(pending, isCancelled);
    return new Deleted(
        spans.count(),
        series.count(),
        Stream.concat(spans.unread().stream(), series.unread().stream()).toList());
  }
}
