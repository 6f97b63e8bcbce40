package io.heliograph.retention;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.MetricStoreStatistics;
import io.heliograph.metricstore.SeriesVolume;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.usage.PageUsage;
import io.heliograph.storage.view.StorageTotals;
import java.util.List;

/**
 * The amount of a signal's data in a time range. Immutable.
 *
 * @param stored the part of the range between the oldest and the newest stored item
 */
record Volume(long items, long sizeBytes, TimeRange stored) {

  record Request(RuleSignal signal, TimeRange range) {}

  static final ShardCall<Request, Volume> READ =
      ShardCall.of("retention.volume", Request.class, Volume.class, Volume::read);

  static Volume of(Shards shards, Call call, RuleSignal signal, TimeRange range) {
    return shards.all(call, READ, new Request(signal, range)).values().stream()
        .filter(volume -> volume.items > 0)
        .reduce((some, other) ->
            new Volume(
                some.items + other.items,
                some.sizeBytes + other.sizeBytes,
                some.stored.span(other.stored)))
        .orElse(new Volume(0, 0, range));
  }

  private static Volume read(LocalShard shard, Call call, Request request) {
    String tenant = call.tenant();
    TimeRange range = request.range;
    return switch (request.signal) {
      case TRACES ->
          of(
              range,
              shard.traces().usage(TenantScope.all(tenant), range, /* samples= */ 0, call.budget()),
              shard.traces().storageTotals(tenant),
              shard.traces().gapWarnings(range));
      case LOGS ->
          of(
              range,
              shard.logs().usage(TenantScope.all(tenant), range, /* samples= */ 0, call.budget()),
              shard.logs().storageTotals(tenant),
              shard.logs().gapWarnings(range));
      case METRICS -> {
        SeriesVolume sum =
            shard
                .metrics()
                .volume(
                    TenantScope.all(tenant),
                    range.startUnixNanos(),
                    range.endUnixNanos(),
                    call.budget());
        sum.warnings().forEach(call.shards()::warn);
        MetricStoreStatistics all = shard.metrics().statistics(tenant);
        yield new Volume(
            sum.points(),
            sum.sizeBytes(),
            within(range, all.oldestUnixNanos(), all.newestUnixNanos()));
      }
    };
  }

  private static Volume of(
      TimeRange range, PageUsage usage, StorageTotals all, List<Warning> gaps) {
    CompleteReads.require(usage.warnings(), gaps);
    return new Volume(
        usage.services().stream().mapToLong(PageUsage.OfService::rows).sum(),
        usage.services().stream().mapToLong(PageUsage.OfService::sizeBytes).sum(),
        within(range, all.oldestUnixNanos(), all.newestUnixNanos()));
  }

  private static TimeRange within(TimeRange range, long oldestUnixNanos, long newestUnixNanos) {
    TimeRange all = TimeRange.closed(oldestUnixNanos, newestUnixNanos);
    return new TimeRange(
        Math.clamp(all.startUnixNanos(), range.startUnixNanos(), range.endUnixNanos()),
        Math.clamp(all.endUnixNanos(), range.startUnixNanos(), range.endUnixNanos()));
  }
}
