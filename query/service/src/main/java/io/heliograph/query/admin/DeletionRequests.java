package io.heliograph.query.admin;

import com.google.common.collect.Iterables;
import io.heliograph.api.v1.DeleteDataPointsRequest;
import io.heliograph.api.v1.DeleteProfilesRequest;
import io.heliograph.api.v1.DeleteProfilesResponse;
import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.api.v1.DeleteSpansResponse;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogFields;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ResponseStream;
import io.heliograph.query.filter.FilterTranslator;
import io.heliograph.query.filter.FilteredItem;
import io.heliograph.query.records.Logs;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import java.util.List;

/**
 * Starts deletions and waits for them. A deletion continues if its client disconnects. Thread-safe.
 */
public final class DeletionRequests {

  private final DerivedSeries derived;
  private final CopyDeletions copies;
  private final RecordDeletions records;
  private final SpanDeletions spans;
  private final PointDeletions points;
  private final ProfileDeletions profiles;
  private final DeletionPreviews previews;

  /**
   * @param budgets for requests that take no query slot
   */
  public DeletionRequests(
      Shards shards, Logs logs, DerivedSeries derived, RowDeletions rows, Budgets budgets) {
    this.derived = derived;
    this.points = new PointDeletions(shards, rows, budgets);
    this.copies = new CopyDeletions(shards, derived, points, rows, budgets);
    this.records = new RecordDeletions(shards, logs, copies, rows, budgets);
    this.spans = new SpanDeletions(shards, derived, copies, rows, budgets);
    this.profiles = new ProfileDeletions(shards, copies, rows, budgets);
    this.previews = new DeletionPreviews(shards, derived);
  }

  Iterable<ShardMethod> shardMethods() {
    return Iterables.concat(
        records.shardMethods(),
        copies.shardMethods(),
        new PreviousRecordDeletions(records, copies, previews).shardMethods(),
        List.of(spans.delete, points.delete, profiles.delete, derived.exclusiveLabels),
        List.of(previews.records, previews.spans, previews.points, previews.profiles));
  }

  /** Deletes spans, and the span metrics with label values that only those spans had. */
  DeleteSpansResponse spans(
      String tenant, DeleteSpansRequest request, ResponseStream<?> responses) {
    ItemSelection selected = selection(request);
    return spans.delete(tenant, selected.filter(), selected.range(), responses::isCancelled);
  }

  RecordDeletions logRecords() {
    return records;
  }

  DeletedSeries dataPoints(
      String tenant, DeleteDataPointsRequest request, ResponseStream<?> responses) {
    ItemSelection selected = selection(request);
    List<String> warnings = copies.delete(tenant, Signal.METRICS, selected).unread();
    return points
        .delete(tenant, selected.filter(), selected.range(), responses::isCancelled)
        .plus(new DeletedSeries(0, warnings));
  }

  DeleteProfilesResponse profiles(
      String tenant, DeleteProfilesRequest request, ResponseStream<?> responses) {
    return profiles.delete(tenant, selection(request), responses::isCancelled);
  }

  /** Counts what a deletion would remove. Rejects the requests that the deletion rejects. */
  PreviewDeletionResponse preview(Call narrowed, PreviewDeletionRequest request) {
    // A deletion ignores the headers that narrow a query to a namespace or team.
    Call call =
        new Call(TenantScope.all(narrowed.tenant()), narrowed.budget(), false, narrowed.shards());
    return switch (request.getDeletionCase()) {
      case LOG_RECORDS ->
          previews.run(call, previews.records, records.selection(call, request.getLogRecords()));
      case SPANS -> previews.run(call, previews.spans, selection(request.getSpans()));
      case DATA_POINTS -> previews.run(call, previews.points, selection(request.getDataPoints()));
      case PROFILES -> previews.run(call, previews.profiles, selection(request.getProfiles()));
      case DELETION_NOT_SET ->
          throw ApiErrors.invalid(
              "deletion", "missing (expected: log_records, spans, data_points or profiles)");
    };
  }

  private static ItemSelection selection(DeleteSpansRequest request) {
    return new ItemSelection(
        filter(request.getFilter(), FilteredItem.SPAN), DeletionChecks.range(request.getRange()));
  }

  private static ItemSelection selection(DeleteDataPointsRequest request) {
    return new ItemSelection(
        filter(request.getFilter(), FilteredItem.SERIES), DeletionChecks.range(request.getRange()));
  }

  private static ItemSelection selection(DeleteProfilesRequest request) {
    return new ItemSelection(
        filter(request.getFilter(), FilteredItem.PROFILE),
        DeletionChecks.range(request.getRange()));
  }

  private static Filter filter(io.heliograph.api.v1.Filter requested, FilteredItem item) {
    DeletionChecks.rejectEmptyParts(requested);
    Filter filter = FilterTranslator.translate(requested, item, "filter");
    check(filter);
    return filter;
  }

  static void check(Filter filter) {
    if (isAlways(true, filter)) {
      throw ApiErrors.invalid("filter", "matches everything (expected: a condition)");
    }
  }

  /** Whether a filter gives {@code result} for every item, regardless of its conditions. */
  private static boolean isAlways(boolean result, Filter filter) {
    return switch (filter) {
      case Filter.All _ -> result;
      case Filter.None _ -> !result;
      case Filter.Not not -> isAlways(!result, not.part());
      case Filter.And and when result ->
          and.parts().stream().allMatch(part -> isAlways(true, part));
      case Filter.And and -> and.parts().stream().anyMatch(part -> isAlways(false, part));
      case Filter.Or or when result -> or.parts().stream().anyMatch(part -> isAlways(true, part));
      case Filter.Or or -> or.parts().stream().allMatch(part -> isAlways(false, part));
      // The search box parses a lone asterisk to this filter.
      case Filter.Exists(Field field) -> result && field.equals(LogFields.BODY);
      case Filter.Leaf _ -> false;
    };
  }
}
