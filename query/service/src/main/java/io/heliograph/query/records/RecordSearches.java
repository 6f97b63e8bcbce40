package io.heliograph.query.records;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.LogSearch;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.BatchBuilder;
import io.heliograph.logindex.search.FoundRecord;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.StoreWaits;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardEnds;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.paging.Cursor;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Searches for records. Each shard returns a whole page, and the first records of all pages are the
 * result. A cursor pins one log position per shard. Thread-safe.
 */
final class RecordSearches {

  private static final ShardCall<LogSearch, LogSearchResult> SEARCH =
      ShardCall.of(
              "logs.search",
              LogSearch.class,
              LogSearchResult.class,
              (shard, call, search) -> shard.logs().search(call.scope(), search, call.budget()))
          .after((shard, search) ->
              new StoreWaits(shard.logs().searchable()).ofCursor(search.cursor()));

  static final List<ShardMethod> SHARD_METHODS = List.of(SEARCH);

  private final Shards shards;
  private final LogCatalogue catalogue;

  RecordSearches(Shards shards, LogCatalogue catalogue) {
    this.shards = shards;
    this.catalogue = catalogue;
  }

  LogSearchResult search(Call call, LogSearch search) {
    if (search.cursor().isEmpty()) {
      Partials<LogSearchResult> pages = shards.all(call, SEARCH, search);
      Map<Integer, LogEnds> ends = new TreeMap<>();
      pages.list().forEach(page -> ends.put(page.shard(), page.value().pinned()));
      return merge(call, search, pages, ShardEnds.join(ends));
    }
    Cursor cursor = Cursor.decode(search.cursor(), search.hash(call.scope()));
    RecordKey after = RecordKey.of(cursor.sortKey(), cursor.tie());
    Partials<LogSearchResult> pages =
        shards.on(
            call,
            shards.pinned(call, cursor.pinned()),
            SEARCH,
            shard ->
                search.after(
                    cursor(
                        cursor.queryHash(),
                        ShardEnds.ofShard(cursor.pinned(), shard),
                        after.shifted(-shard))));
    return merge(call, search, pages, cursor.pinned());
  }

  private static String cursor(long queryHash, LogEnds pinned, RecordKey last) {
    return new Cursor(queryHash, pinned, last.orderUnixNanos(), last.tie()).encode();
  }

  private LogSearchResult merge(
      Call call, LogSearch search, Partials<LogSearchResult> pages, LogEnds pinned) {
    if (shards.isSingle() && pages.list().size() == 1) {
      return pages.values().getFirst();
    }
    List<FoundRecord> records = inOrder(pages, search.order());
    List<FoundRecord> page = records.subList(0, Math.min(records.size(), search.limit()));
    boolean hasMore =
        records.size() > page.size()
            || pages.values().stream().anyMatch(one -> !one.nextCursor().isEmpty());
    ResultStatistics statistics =
        ResultStatistics.merge(
            pages.values().stream().map(LogSearchResult::statistics), call.budget().statistics());
    return new LogSearchResult(
        BatchBuilder.batch(page),
        hasMore ? cursor(search.hash(call.scope()), pinned, page.getLast().key()) : "",
        pinned,
        search.isOfOneTrace() && !page.isEmpty() && !statistics.complete()
            ? withGapsNear(call, page, statistics)
            : statistics);
  }

  private static List<FoundRecord> inOrder(Partials<LogSearchResult> pages, LogSearch.Order order) {
    List<FoundRecord> records = new ArrayList<>();
    for (Partial<LogSearchResult> page : pages.list()) {
      BatchBuilder.records(page.value().batch())
          .forEach(one -> records.add(one.shifted(page.shard())));
    }
    Comparator<FoundRecord> byKey = Comparator.comparing(FoundRecord::key);
    records.sort(order == LogSearch.Order.NEWEST_FIRST ? byKey.reversed() : byKey);
    return records;
  }

  /** A shard without records of the trace does not know its time, and reports all its gaps. */
  private ResultStatistics withGapsNear(
      Call call, List<FoundRecord> trace, ResultStatistics statistics) {
    Set<Warning> warnings = new LinkedHashSet<>(statistics.warnings());
    catalogue.gapWarnings(call, TimeRange.ALL).forEach(warnings::remove);
    warnings.addAll(catalogue.gapWarnings(call, FoundRecord.timesOf(trace)));
    return new ResultStatistics(warnings.isEmpty(), List.copyOf(warnings), statistics.cost());
  }
}
