package io.heliograph.query.shard;

import io.grpc.Status;
import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.transport.ShardClient;
import io.heliograph.query.shard.transport.ShardConnection;
import io.heliograph.query.shard.transport.ShardDirectory;
import io.heliograph.query.shard.transport.ShardUnavailableException;
import io.heliograph.storage.budget.SearchBudget;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/** Reads the room and the verdicts of other servers' metric stores. Thread-safe. */
public final class RemoteSeriesLimits {
  private record AllTenants() {}

  private record Frame(long offset) {}

  private static final ShardCall<AllTenants, SeriesRoom> ROOM =
      ShardCall.of(
              "series.room",
              AllTenants.class,
              SeriesRoom.class,
              (shard, _, _) -> shard.metrics().room())
          .light();

  private static final ShardCall<Frame, SeriesVerdict> VERDICT =
      ShardCall.of(
              "series.verdict",
              Frame.class,
              SeriesVerdict.class,
              (shard, _, frame) -> await(shard.metrics(), frame))
          .light();

  public static final List<ShardMethod> METHODS = List.of(ROOM, VERDICT);

  private static final SearchBudget.Limits LIMITS =
      new SearchBudget.Limits(MetricStore.VERDICT_TIMEOUT, 1 << 20, 1 << 20);

  private final ShardClient client;
  private final Map<Integer, SeriesRoom> rooms = new ConcurrentHashMap<>();
  private final Map<Integer, CompletableFuture<?>> refreshes = new ConcurrentHashMap<>();

  public RemoteSeriesLimits(ShardDirectory directory) {
    client = new ShardClient(directory, true, System::nanoTime);
  }

  /** The last room that a shard has reported. It stays valid while the shard is unavailable. */
  public SeriesRoom room(int shard) {
    return rooms.getOrDefault(shard, SeriesRoom.NONE);
  }

  /** Starts to read a shard's room, unless that is in progress. */
  public void refresh(int shard) {
    refreshes.compute(
        shard,
        (_, last) ->
            last != null && !last.isDone()
                ? last
                : call(shard, ROOM, new AllTenants()).thenAccept(room -> rooms.put(shard, room)));
  }

  public CompletableFuture<SeriesVerdict> verdict(int shard, long offset) {
    // The frame may wait only because the known room is outdated.
    refresh(shard);
    return call(shard, VERDICT, new Frame(offset));
  }

  private static SeriesVerdict await(MetricStore store, Frame frame) throws InterruptedException {
    try {
      return store.verdict(frame.offset).get();
    } catch (ExecutionException e) {
      throw Status.UNAVAILABLE.withDescription("the metric store lags").asRuntimeException();
    }
  }

  private <Q, R> CompletableFuture<R> call(int shard, ShardCall<Q, R> method, Q request) {
    ShardMethod.Signature<Q, R> wire = method.signature();
    return CompletableFuture.supplyAsync(
        () -> {
          try (SearchBudget budget =
                  new SearchBudget(
                      LIMITS, new MemoryBudget(LIMITS.memoryBytes()), System::nanoTime);
              ShardConnection connection =
                  client.connect(
                      new Call(TenantScope.all(ShardMap.TENANT), budget),
                      shard,
                      method.delivery(),
                      () -> false)) {
            return wire.decodeResult(
                connection.open(wire.name(), wire.encodeRequest(request)).body());
          } catch (ShardUnavailableException e) {
            throw new CompletionException(e);
          }
        },
        task -> Fanout.THREADS.newThread(task).start());
  }
}
