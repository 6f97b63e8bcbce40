package io.heliograph.query.shard;

import io.heliograph.query.call.Call;
import io.heliograph.query.shard.codec.ShardCodecs;

/**
 * A method with a stream of partial results. It takes no query slot on a remote shard: a reader
 * that merges in order would hold slots on some shards while it waits for others. See {@link
 * Shards#stream}, {@link Shards#forEach} and {@link Shards#subscribe}.
 */
public record ShardStream<Q, R>(Signature<Q, R> signature, Producer<Q, R> part)
    implements ShardMethod {

  /** The part that runs on one shard. */
  @FunctionalInterface
  public interface Producer<Q, R> {
    void run(LocalShard shard, Call call, Q request, Sink<R> sink) throws InterruptedException;
  }

  /** Receives the partial results. Confined to one thread at a time. */
  public interface Sink<R> {

    /**
     * Sends a batch, and blocks while the reader is behind. The caller must not reuse the object.
     *
     * @throws io.grpc.StatusRuntimeException CANCELLED if the reader is gone
     */
    void send(R batch);

    /** The same for a batch that must reserve its memory while it waits for the reader. */
    default void send(R batch, long sizeBytes) {
      send(batch);
    }

    boolean isCancelled();
  }

  public static <Q, R> ShardStream<Q, R> of(
      String name, Class<Q> request, Class<R> result, Producer<Q, R> part) {
    return of(name, request, result, ShardCodecs.DEFAULT, part);
  }

  public static <Q, R> ShardStream<Q, R> of(
      String name, Class<Q> request, Class<R> result, ShardCodecs codecs, Producer<Q, R> part) {
    return new ShardStream<>(new Signature<>(name, request, result, codecs), part);
  }
}
