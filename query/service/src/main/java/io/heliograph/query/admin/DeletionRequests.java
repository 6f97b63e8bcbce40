package io.heliograph.query.admin;

import io.heliograph.api.v1.DeleteSpansResponse;
import io.heliograph.logindex.LogFields;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.ResponseStream;
import io.heliograph.query.records.Logs;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;

/**
 * Starts deletions and waits for them. A deletion continues if its client disconnects. Thread-safe.
 */
public final class DeletionRequests {

  private final DerivedSeries derived;
  private final RecordDeletions records;
  private final SpanDeletions spans;
  private final PointDeletions points;

  /**
   * @param budgets for requests that take no query slot
   */
  public DeletionRequests(
      Shards shards, Logs logs, DerivedSeries derived, RowDeletions rows, Budgets budgets) {
    this.derived = derived;
    ErrorPatternSeries patterns = new ErrorPatternSeries(rows, derived, budgets);
    this.records = new RecordDeletions(shards, logs, patterns, rows, budgets);
    this.spans = new SpanDeletions(shards, derived, patterns, rows, budgets);
    this.points = new PointDeletions(shards, rows, budgets);
  }

  List<ShardMethod> shardMethods() {
    return List.of(
        records.check, records.delete, spans.delete, points.delete, derived.exclusiveLabels);
  }

  /** Deletes spans, and the span metrics with label values that only those spans had. */
  DeleteSpansResponse spans(
      String tenant, Filter filter, TimeRange range, ResponseStream<?> responses)
      throws InterruptedException {
    check(filter);
    return spans.delete(tenant, filter, range, responses::isCancelled);
  }

  RecordDeletions logRecords() {
    return records;
  }

  DeletedSeries dataPoints(
      String tenant, Filter filter, TimeRange range, ResponseStream<?> responses)
      throws InterruptedException {
    check(filter);
    return points.delete(tenant, filter, range, responses::isCancelled);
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
