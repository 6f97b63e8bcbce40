package io.heliograph.query.shard;

import io.heliograph.query.shard.codec.ShardCodecs;

/**
 * A method that keeps state on the shard, such as a snapshot, for further {@link ShardRound}s. See
 * {@link Shards#open}.
 */
public record ShardSession<Q, S, R>(
    Signature<Q, R> signature, ShardPart<LocalShard, Q, Opened<S, R>> part) implements ShardMethod {

  /**
   * The outcome of the first round.
   *
   * @param state stays on the shard; closed when the session ends, if it is {@link AutoCloseable}
   */
  public record Opened<S, R>(S state, R result) implements AutoCloseable {

    @Override
    public void close() {
      if (state instanceof AutoCloseable resource) {
        try {
          resource.close();
        } catch (Exception e) {
          throw new IllegalStateException("cannot close the state of a shard session", e);
        }
      }
    }
  }

  public static <Q, S, R> ShardSession<Q, S, R> of(
      String name,
      Class<Q> request,
      Class<R> result,
      ShardCodecs codecs,
      ShardPart<LocalShard, Q, Opened<S, R>> part) {
    return new ShardSession<>(new Signature<>(name, request, result, codecs), part);
  }
}
