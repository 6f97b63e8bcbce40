package io.heliograph.query.records;

import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.result.KnownLogKeys;
import io.heliograph.logindex.result.LogKeys;
import io.heliograph.logindex.result.LogStreams;
import io.heliograph.logindex.search.Sampling;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.PageCounts;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.StorageTotals;
import java.util.List;
import java.util.Optional;

/** Keys, streams, sizes and gaps: reads whose results are a union or a sum. Thread-safe. */
final class LogCatalogue {

  record Known(Optional<KnownLogKeys> keys) {}

  /** Without a sampling, the counts are exact. */
  record Streams(TimeRange range, Filter pages, Filter filter, Optional<Sampling> sampling) {}

  record Pages(TimeRange range, Filter filter) {}

  record Holdings() {}

  record Gaps(List<Warning> warnings) {}

  private static final ShardCall<TimeRange, LogKeys> KEYS =
      ShardCall.of(
          "logs.keys",
          TimeRange.class,
          LogKeys.class,
          (shard, call, range) ->
              shard.logs().keys(call.scope(), range, Sampling.NONE, call.budget()));

  private static final ShardCall<TimeRange, LogKeys> SAMPLED_KEYS =
      ShardCall.of(
          "logs.keys.sampled",
          TimeRange.class,
          LogKeys.class,
          (shard, call, range) ->
              shard.logs().keys(call.scope(), range, Sampling.LARGE, call.budget()));

  private static final ShardCall<TimeRange, Known> KNOWN_KEYS =
      ShardCall.of(
          "logs.keys.known",
          TimeRange.class,
          Known.class,
          (shard, call, range) ->
              new Known(shard.logs().knownKeys(call.scope(), range, call.budget())));

  private static final ShardCall<Streams, LogStreams> STREAMS =
      ShardCall.of(
          "logs.streams",
          Streams.class,
          LogStreams.class,
          (shard, call, request) ->
              shard
                  .logs()
                  .streams(
                      call.scope(),
                      request.range,
                      request.pages,
                      request.filter,
                      request.sampling.orElse(Sampling.NONE),
                      call.budget()));

  private static final ShardCall<Pages, PageCounts> PAGES =
      ShardCall.of(
          "logs.pages",
          Pages.class,
          PageCounts.class,
          (shard, call, request) ->
              shard.logs().countPages(call.scope(), request.range, request.filter, call.budget()));

  private static final ShardCall<Holdings, StorageTotals> HOLDINGS =
      ShardCall.of(
              "logs.holdings",
              Holdings.class,
              StorageTotals.class,
              (shard, call, request) -> shard.logs().storageTotals(call.tenant()))
          .light();

  private static final ShardCall<TimeRange, Gaps> GAPS =
      ShardCall.of(
              "logs.gaps",
              TimeRange.class,
              Gaps.class,
              (shard, call, range) -> new Gaps(shard.logs().gapWarnings(range)))
          .light();

  static final List<ShardMethod> SHARD_METHODS =
      List.of(KEYS, SAMPLED_KEYS, KNOWN_KEYS, STREAMS, PAGES, HOLDINGS, GAPS);

  private final Shards shards;

  LogCatalogue(Shards shards) {
    this.shards = shards;
  }

  LogKeys keys(Call call, TimeRange range) {
    return shards.all(call, KEYS, range).merge(parts -> LogKeys.merge(parts, call.budget()));
  }

  LogKeys sampledKeys(Call call, TimeRange range) {
    return shards
        .all(call, SAMPLED_KEYS, range)
        .merge(parts -> LogKeys.merge(parts, call.budget()));
  }

  /** A superset of {@link #keys}; empty if a shard could not list all of its keys. */
  Optional<KnownLogKeys> knownKeys(Call call, TimeRange range) {
    return shards.all(call, KNOWN_KEYS, range).merge(parts -> union(parts, call)).keys;
  }

  private static Known union(List<Known> parts, Call call) {
    List<KnownLogKeys> known = parts.stream().flatMap(part -> part.keys.stream()).toList();
    return new Known(
        known.size() < parts.size()
            ? Optional.empty()
            : Optional.of(KnownLogKeys.merge(known, call.budget())));
  }

  LogStreams streams(Call call, TimeRange range, Filter pages, Filter filter, Sampling sampling) {
    return shards
        .all(call, STREAMS, new Streams(range, pages, filter, Optional.of(sampling)))
        .merge(parts -> LogStreams.merge(parts, call.budget()));
  }

  PageCounts countPages(Call call, TimeRange range, Filter filter) {
    List<PageCounts> parts = shards.all(call, PAGES, new Pages(range, filter)).values();
    return new PageCounts(
        parts.stream().mapToInt(PageCounts::inRange).sum(),
        parts.stream().mapToInt(PageCounts::candidates).sum());
  }

  StorageTotals storageTotals(Call call) {
    return shards.all(call, HOLDINGS, new Holdings()).values().stream()
        .reduce(StorageTotals.NONE, StorageTotals::plus);
  }

  List<Warning> gapWarnings(Call call, TimeRange range) {
    return shards.all(call, GAPS, range).values().stream()
        .flatMap(gaps -> gaps.warnings.stream())
        .distinct()
        .toList();
  }
}
