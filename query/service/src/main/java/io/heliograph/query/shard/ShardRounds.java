package io.heliograph.query.shard;

import static java.util.Objects.requireNonNull;

import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ShardSession.Opened;
import io.heliograph.query.shard.transport.ShardClient.Delivery;
import io.heliograph.query.shard.transport.ShardConnection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * An open {@link ShardSession} on several shards. Between rounds, a shard keeps its state and its
 * budget, but no query slot. If its replica fails, the shard is missing. Confined to one thread at
 * a time.
 *
 * @param <S> the state on each shard
 * @param <R> the partial result of the first round
 */
public final class ShardRounds<S, R> implements AutoCloseable {

  private final Shards shards;
  private final Call call;
  private final List<Integer> targets;
  private final Map<Integer, ShardConnection> connections = new ConcurrentHashMap<>();
  private volatile BooleanSupplier isStopped = () -> false;
  private @Nullable Opened<S, R> local;
  private @Nullable Partials<R> first;

  private ShardRounds(Shards shards, Call call, Collection<Integer> targets) {
    this.shards = shards;
    this.call = call;
    this.targets = List.copyOf(targets);
  }

  static <Q, S, R> ShardRounds<S, R> open(
      Shards shards,
      Call call,
      Collection<Integer> targets,
      ShardSession<Q, S, R> method,
      IntFunction<Q> requests) {
    ShardRounds<S, R> rounds = new ShardRounds<>(shards, call, targets);
    try {
      rounds.first = rounds.start(method, requests);
      return rounds;
    } finally {
      if (rounds.first == null) {
        rounds.close();
      }
    }
  }

  private <Q> Partials<R> start(ShardSession<Q, S, R> method, IntFunction<Q> requests) {
    return fanout(method.signature(), requests)
        .run(
            targets,
            request -> {
              Opened<S, R> opened = method.part().run(shards.local(), call, request);
              local = opened;
              return opened.result();
            },
            (shard, body) -> {
              ShardConnection connection =
                  shards
                      .client()
                      .connect(call, shard, Delivery.HEDGED, () -> isStopped.getAsBoolean());
              connections.put(shard, connection);
              return connection.open(method.signature().name(), body);
            });
  }

  private <Q, T> Fanout<Q, T> fanout(
      ShardMethod.Signature<Q, T> signature, IntFunction<Q> requests) {
    Fanout<Q, T> fanout = new Fanout<>(shards, call, signature, requests);
    isStopped = fanout::isStopped;
    return fanout;
  }

  /** The partial results of the first round. */
  public Partials<R> first() {
    return requireNonNull(first, "first");
  }

  /** Runs a round on all shards of the session. */
  public <Q, T> Partials<T> next(ShardRound<S, Q, T> round, Q request) {
    return next(targets, round, _ -> request);
  }

  /** Runs a round on some shards of the session. */
  public <Q, T> Partials<T> next(
      Collection<Integer> some, ShardRound<S, Q, T> round, IntFunction<Q> requests) {
    return fanout(round.signature(), requests)
        .run(
            some,
            request -> round.part().run(requireNonNull(local, "session").state(), call, request),
            (shard, body) ->
                requireNonNull(connections.get(shard), "session")
                    .exchange(round.signature().name(), body));
  }

  @Override
  public void close() {
    connections.values().forEach(ShardConnection::close);
    Opened<S, R> opened = local;
    local = null;
    if (opened != null) {
      opened.close();
    }
  }
}
