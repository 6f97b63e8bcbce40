package io.heliograph.analysis.errors.scan;

import com.google.common.math.LongMath;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the exceptions of all shards. A server needs only one, which caches the pages of its shard.
 * Thread-safe.
 */
public final class ExceptionReads {

  /** The recordings of one exception are assumed to be at most this far apart. */
  public static final long PROPAGATION_NANOS = Duration.ofSeconds(2).toNanos();

  private static final List<ExceptionStore<?>> STORES =
      List.of(SpanExceptions.INSTANCE, LogExceptions.INSTANCE);

  private final Shards shards;
  private final PageExceptionCache cache = new PageExceptionCache();

  private final ShardCall<ExceptionScan.Request, FoundExceptions> scanCall =
      ShardCall.of(
          "errors.scan",
          ExceptionScan.Request.class,
          FoundExceptions.class,
          (shard, call, request) ->
              ExceptionCollector.merge(
                  STORES.stream().map(store -> scan(store, shard, call, request)).toList(),
                  call.budget()));

  private final ShardCall<StackTraceSearch.Request, Bytes> stackTraceCall =
      ShardCall.of(
          "errors.stack-trace",
          StackTraceSearch.Request.class,
          Bytes.class,
          (shard, call, request) ->
              longest(STORES.stream().map(store -> search(store, shard, call, request))));

  public ExceptionReads(Shards shards) {
    this.shards = shards;
  }

  public List<ShardMethod> shardMethods() {
    return List.of(scanCall, stackTraceCall);
  }

  /** Finds the sightings of all sources in a range, and samples the recordings of some. */
  public FoundExceptions sample(Call call, TimeRange range, SourceFilter sources) {
    return scan(call, new ExceptionScan.Request(range, Optional.of(sources)));
  }

  /** Finds the sightings of all sources in a range. Reads uncached pages for a limited time. */
  public FoundExceptions sightings(Call call, TimeRange range) {
    return scan(call, new ExceptionScan.Request(range, Optional.empty()));
  }

  /** The stack trace of a sighting's last exception; empty if it has none. */
  public String stackTrace(Call call, Sighting sighting) {
    long last = sighting.lastUnixNanos();
    TimeRange range = TimeRange.closed(LongMath.saturatedSubtract(last, PROPAGATION_NANOS), last);
    StackTraceSearch.Request request = new StackTraceSearch.Request(sighting.source(), range);
    return longest(shards.all(call, stackTraceCall, request).values().stream()).utf8();
  }

  private FoundExceptions scan(Call call, ExceptionScan.Request request) {
    return shards
        .all(call, scanCall, request)
        .merge(parts -> ExceptionCollector.merge(parts, call.budget()));
  }

  private <T> FoundExceptions scan(
      ExceptionStore<T> store, LocalShard shard, Call call, ExceptionScan.Request request) {

    ExceptionStore.Scanned<ExceptionScan<T>> scanned =
        store.scan(
            shard,
            call,
            request.range(),
            () -> new ExceptionScan<>(store, cache, request, call.budget()));
    return scanned.result().finish(scanned.warnings());
  }

  private <T> Bytes search(
      ExceptionStore<T> store, LocalShard shard, Call call, StackTraceSearch.Request request) {

    ExceptionStore.Scanned<StackTraceSearch<T>> scanned =
        store.scan(
            shard, call, request.range(), () -> new StackTraceSearch<>(store, cache, request));
    scanned.warnings().forEach(call.shards()::warn);
    return scanned.result().longest();
  }

  private static Bytes longest(Stream<Bytes> texts) {
    return texts.max(StackTraceSearch.BY_LENGTH).orElse(Bytes.EMPTY);
  }
}
