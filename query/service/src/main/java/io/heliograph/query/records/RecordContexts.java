package io.heliograph.query.records;

import io.heliograph.base.log.LogPosition;
import io.heliograph.logindex.result.LogContext;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.BatchBuilder;
import io.heliograph.logindex.search.FoundRecord;
import io.heliograph.logindex.search.FoundRecords;
import io.heliograph.logindex.search.Neighbourhood;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.StoreWaits;
import io.heliograph.query.shard.Partial;
import io.heliograph.query.shard.Partials;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a record in the shard that its ID names, and its neighbours in all shards. Thread-safe. */
final class RecordContexts {

  /**
   * @param id as the shard's index knows it
   */
  record Lookup(LogRecordId id, int before, int after) {}

  record LookedUp(Optional<LogContext> context) {}

  /**
   * @param subject the time that the record and its neighbours in its own shard cover
   */
  record Around(Neighbourhood neighbourhood, TimeRange subject) {}

  private static final ShardCall<Lookup, LookedUp> CONTEXT =
      ShardCall.of(
              "logs.context",
              Lookup.class,
              LookedUp.class,
              (shard, call, request) ->
                  new LookedUp(
                      shard
                          .logs()
                          .context(
                              call.scope(),
                              request.id,
                              request.before,
                              request.after,
                              call.budget())))
          .after((shard, request) ->
              new StoreWaits(shard.logs().searchable())
                  .ofFrame(new LogPosition(0, request.id.offset())));

  private static final ShardCall<Around, FoundRecords> NEIGHBOURS =
      ShardCall.of(
          "logs.neighbours",
          Around.class,
          FoundRecords.class,
          (shard, call, request) ->
              shard
                  .logs()
                  .neighbours(call.scope(), request.neighbourhood, request.subject, call.budget()));

  static final List<ShardMethod> SHARD_METHODS = List.of(CONTEXT, NEIGHBOURS);

  private final Shards shards;

  RecordContexts(Shards shards) {
    this.shards = shards;
  }

  Optional<LogContext> context(Call call, LogRecordId id, int before, int after) {
    int home = id.partition();
    if (!shards.numbers().contains(home)) {
      return Optional.empty();
    }
    Lookup lookup = new Lookup(new LogRecordId(0, id.offset(), id.index()), before, after);
    return shards
        .one(call, home, CONTEXT, lookup)
        .flatMap(LookedUp::context)
        .map(found -> shards.isSingle() ? found : withOtherShards(call, home, lookup, found));
  }

  private LogContext withOtherShards(Call call, int home, Lookup lookup, LogContext found) {
    List<FoundRecord> records = new ArrayList<>();
    BatchBuilder.records(found.batch()).forEach(one -> records.add(one.shifted(home)));
    FoundRecord record = records.get(found.position());
    TimeRange subject = FoundRecord.timesOf(records);
    Partials<FoundRecords> others =
        shards.on(
            call,
            shards.numbers().stream().filter(shard -> shard != home).toList(),
            NEIGHBOURS,
            shard ->
                new Around(
                    new Neighbourhood(
                        record.key().shifted(-shard),
                        record.resource(),
                        lookup.before,
                        lookup.after),
                    subject));
    for (Partial<FoundRecords> other : others.list()) {
      other.value().records().forEach(one -> records.add(one.shifted(other.shard())));
    }
    records.sort(Comparator.comparing(FoundRecord::key));
    int position = records.indexOf(record);
    int from = Math.max(0, position - lookup.before);
    return new LogContext(
        BatchBuilder.batch(
            records.subList(from, Math.min(records.size(), position + 1 + lookup.after))),
        position - from,
        ResultStatistics.merge(
            Stream.concat(
                Stream.of(found.statistics()),
                others.values().stream().map(FoundRecords::statistics)),
            call.budget().statistics()));
  }
}
