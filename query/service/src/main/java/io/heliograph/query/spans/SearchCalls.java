package io.heliograph.query.spans;

import io.heliograph.api.v1.Spanset;
import io.heliograph.base.log.LogEnds;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardEnds;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.query.spancopy.SpanCopyCalls;
import io.heliograph.query.traceql.SpansetSearch;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.paging.Cursor;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.search.SearchMerge;
import io.heliograph.tracestore.search.TraceMatcher;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Searches for traces on every shard, and merges the results. */
final class SearchCalls {

  /**
   * @param spansets of the found traces, if the search has a TraceQL query
   */
  record Found(TraceSearchResult result, Map<TraceId, List<Spanset>> spansets) {}

  /**
   * A {@link TraceMatcher} on the wire.
   *
   * @param traceql empty for {@link TraceMatcher#ALL}
   */
  record MatcherText(String traceql, int spansPerSpanset) {

    static MatcherText of(TraceMatcher matcher) {
      return new MatcherText(
          matcher.text(), matcher instanceof SpansetSearch query ? query.spansPerSpanset() : 0);
    }

    TraceMatcher parse() {
      return traceql.isEmpty() ? TraceMatcher.ALL : SpansetSearch.of(traceql, spansPerSpanset);
    }
  }

  private static final ShardCodecs CODECS =
      ShardCodecs.DEFAULT.via(
          TraceMatcher.class, MatcherText.class, MatcherText::of, MatcherText::parse);

  static final ShardCall<TraceSearch, Found> SEARCH =
      ShardCall.of(
              "traces.search", TraceSearch.class, Found.class, CODECS, SearchCalls::searchShard)
          .after((shard, search) ->
              SpanCopyCalls.reached(shard, SearchMerge.cursor(search).map(Cursor::pinned)));

  static final ShardCall<TraceSearch, TraceSearchResult> SLOWEST =
      ShardCall.of(
          "traces.slowest",
          TraceSearch.class,
          TraceSearchResult.class,
          CODECS,
          (shard, call, search) ->
              ShardCopySources.forScans(shard, call)
                  .slowest(
                      call.scope(),
                      search.range(),
                      search.filter(),
                      search.limit(),
                      call.budget()));

  private SearchCalls() {}

  static TraceSearchResult search(Shards shards, Call call, TraceSearch search) {
    Optional<LogEnds> pinned = SearchMerge.cursor(search).map(Cursor::pinned);
    List<Integer> numbers =
        pinned.map(ends -> shards.pinned(call, ends)).orElseGet(shards::numbers);
    List<TraceSearchResult> results = new ArrayList<>();
    Map<Integer, LogEnds> seen = new HashMap<>();
    for (Partial<Found> found : shards.on(call, numbers, SEARCH, _ -> search).list()) {
      results.add(found.value().result());
      seen.put(found.shard(), found.value().result().pinned());
      found.value().spansets().forEach(spansets(search)::putIfAbsent);
    }
    return SearchMerge.merge(
        search, results, pinned.orElseGet(() -> ShardEnds.join(seen)), call.budget());
  }

  private static Found searchShard(LocalShard shard, Call call, TraceSearch search) {
    Optional<Cursor> cursor = SearchMerge.cursor(search);
    TraceSearch own = search.withCursor(cursor.map(all -> ofShard(all, shard.number())).orElse(""));
    TraceStore store = ShardCopySources.forScans(shard, call, cursor.map(Cursor::pinned));
    return new Found(store.search(call.scope(), own, call.budget()), spansets(search));
  }

  private static String ofShard(Cursor cursor, int shard) {
    LogEnds pinned = ShardEnds.ofShard(cursor.pinned(), shard);
    return new Cursor(cursor.queryHash(), pinned, cursor.sortKey(), cursor.tie()).encode();
  }

  private static Map<TraceId, List<Spanset>> spansets(TraceSearch search) {
    return search.matcher() instanceof SpansetSearch query ? query.spansets() : new HashMap<>();
  }

  static TraceSearchResult slowest(
      Shards shards, Call call, TimeRange range, Filter filter, int limit) {
    TraceSearch search = new TraceSearch(range, filter, TraceOrder.DURATION, limit, "");
    List<TraceSearchResult> parts = shards.all(call, SLOWEST, search).values();
    TraceSearchResult merged = SearchMerge.merge(search, parts, LogEnds.NONE, call.budget());
    return new TraceSearchResult(
        merged.traces(),
        "",
        LogEnds.NONE,
        merged.outcome(),
        parts.stream().anyMatch(TraceSearchResult::isSampled));
  }
}
