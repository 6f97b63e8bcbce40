package io.heliograph.query.admin;

import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.profilestore.page.SampleFields;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardPart;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.search.SpanDeletion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Counts what a deletion would remove on all shards. Rows are selected by the edit that would
 * delete them. Thread-safe.
 */
final class DeletionPreviews {

  final ShardCall<RecordSelection, PreviewDeletionResponse> records =
      method("logs.preview-deletion", RecordSelection.class, DeletionPreviews::recordsIn);
  final ShardCall<ItemSelection, PreviewDeletionResponse> spans =
      method("traces.preview-deletion", ItemSelection.class, DeletionPreviews::spansIn);
  final ShardCall<ItemSelection, PreviewDeletionResponse> points =
      method("metrics.preview-deletion", ItemSelection.class, DeletionPreviews::pointsIn);
  final ShardCall<ItemSelection, PreviewDeletionResponse> profiles =
      method("profiles.preview-deletion", ItemSelection.class, DeletionPreviews::samplesIn);

  private final Shards shards;
  private final DerivedSeries derived;

  DeletionPreviews(Shards shards, DerivedSeries derived) {
    this.shards = shards;
    this.derived = derived;
  }

  /** A deletion covers all acknowledged items, so a shard first waits for its stores. */
  private <Q> ShardCall<Q, PreviewDeletionResponse> method(
      String name, Class<Q> type, ShardPart<LocalShard, Q, PreviewDeletionResponse> count) {
    return ShardCall.of(
        name,
        type,
        PreviewDeletionResponse.class,
        (shard, call, request) -> {
          List<String> lag = Warning.texts(derived.awaitStores());
          return count.run(shard, call, request).toBuilder().addAllWarnings(lag).build();
        });
  }

  <Q> PreviewDeletionResponse run(
      Call call, ShardCall<Q, PreviewDeletionResponse> method, Q request) {
    MatchedItems deleted = new MatchedItems();
    MatchedItems escaped = new MatchedItems();
    Set<String> warnings = new LinkedHashSet<>();
    long series = 0;
    for (PreviewDeletionResponse ofShard : shards.all(call, method, request).values()) {
      deleted.add(ofShard.getDeleted());
      escaped.add(ofShard.getEscaped());
      warnings.addAll(ofShard.getWarningsList());
      series += ofShard.getSeriesCount();
    }
    return PreviewDeletionResponse.newBuilder()
        .setDeleted(deleted.toMessage())
        .setEscaped(escaped.toMessage())
        .setSeriesCount(series)
        .setComplete(warnings.isEmpty() && call.shards().warnings().isEmpty())
        .addAllWarnings(warnings)
        .build();
  }

  /** One scan finds both kinds of records, because those with both readings include the others. */
  static PreviewDeletionResponse recordsIn(LocalShard shard, Call call, RecordSelection selection) {
    MatchedItems deleted = new MatchedItems();
    MatchedItems escaped = new MatchedItems();
    RecordSelection withEscaped = selection.includingEscaped();
    BiConsumer<PageReader, RowSet> visitor =
        (columns, rows) -> {
          RecordPage page = new RecordPage(columns);
          RowSet own =
              selection.includesEscaped()
                  ? rows.copy()
                  : selection.edit().deleted(columns, call.budget());
          rows.andNot(own);
          deleted.add(own, page.orderTimes(), DeletionExamples.of(page));
          escaped.add(rows, page.orderTimes(), DeletionExamples.of(page));
        };
    List<Warning> reasons =
        shard.logs().scanDeletion(call.tenant(), withEscaped::edit, call.budget(), visitor);
    return result(deleted, reasons).setEscaped(escaped.toMessage()).build();
  }

  private static PreviewDeletionResponse spansIn(
      LocalShard shard, Call call, ItemSelection request) {
    MatchedItems deleted = new MatchedItems();
    BiConsumer<PageReader, RowSet> visitor =
        (columns, rows) -> {
          SpanPage page = new SpanPage(columns);
          deleted.add(rows, page.starts(), row -> DeletionExamples.of(page, row));
        };
    Supplier<PageEdit> edits = () -> new SpanDeletion(request.filter(), request.range());
    List<Warning> reasons =
        shard.traces().scanDeletion(call.tenant(), edits, call.budget(), visitor);
    return result(deleted, reasons).build();
  }

  private static PreviewDeletionResponse samplesIn(
      LocalShard shard, Call call, ItemSelection request) {
    MatchedItems deleted = new MatchedItems();
    BiConsumer<PageReader, RowSet> visitor =
        (page, rows) -> {
          LongColumn times = SampleFields.times(page);
          deleted.add(rows, times, DeletionExamples.ofSamples(page, times));
        };
    List<Warning> reasons =
        shard
            .profiles()
            .scanDeletion(call.tenant(), request.filter(), request.range(), call.budget(), visitor);
    return result(deleted, reasons).build();
  }

  private static PreviewDeletionResponse pointsIn(
      LocalShard shard, Call call, ItemSelection request) {
    MatchedItems deleted = new MatchedItems();
    LongAdder seriesCount = new LongAdder();
    TimeRange range = request.range();
    TenantScope all = TenantScope.all(call.tenant());
    try (SeriesScan scan =
        shard
            .metrics()
            .surveySeries(all, range.startUnixNanos(), range.endUnixNanos(), call.budget())) {
      try (SeriesScan.Reader reader = scan.reader()) {
        scan.untilBudgetEnds(() -> {
          for (SelectedSeries series : scan.select(request.filter())) {
            LongSummaryStatistics times = new LongSummaryStatistics();
            reader.read(
                series, points -> Arrays.stream(points.times(), 0, points.size()).forEach(times));
            if (times.getCount() > 0) {
              seriesCount.increment();
              long last = times.getMax();
              deleted.add(
                  times.getCount(), last, () -> DeletionExamples.of(series.toSeries(), last));
            }
          }
        });
      }
      List<Warning> reasons = new ArrayList<>(scan.statistics().warnings());
      reasons.removeAll(shard.metrics().gapWarnings(range));
      return result(deleted, reasons).setSeriesCount(seriesCount.sum()).build();
    }
  }

  private static PreviewDeletionResponse.Builder result(
      MatchedItems deleted, List<Warning> reasons) {
    return PreviewDeletionResponse.newBuilder()
        .setDeleted(deleted.toMessage())
        .addAllWarnings(Warning.texts(reasons));
  }
}
