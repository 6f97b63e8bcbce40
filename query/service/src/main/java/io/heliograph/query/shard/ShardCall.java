package io.heliograph.query.shard;

import io.heliograph.query.call.Precondition;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.query.shard.transport.ShardClient.Delivery;
import java.util.function.BiFunction;

/** A method with one request and one partial result. See {@link Shards#all}. */
public record ShardCall<Q, R>(
    Signature<Q, R> signature,
    ShardPart<LocalShard, Q, R> part,
    BiFunction<LocalShard, Q, Precondition> precondition,
    Delivery delivery)
    implements ShardMethod {

  public static <Q, R> ShardCall<Q, R> of(
      String name, Class<Q> request, Class<R> result, ShardPart<LocalShard, Q, R> part) {
    return of(name, request, result, ShardCodecs.DEFAULT, part);
  }

  public static <Q, R> ShardCall<Q, R> of(
      String name,
      Class<Q> request,
      Class<R> result,
      ShardCodecs codecs,
      ShardPart<LocalShard, Q, R> part) {
    return new ShardCall<>(
        new Signature<>(name, request, result, codecs),
        part,
        (_, _) -> Precondition.NONE,
        Delivery.HEDGED);
  }

  /** Makes a remote shard wait before it takes a query slot. */
  public ShardCall<Q, R> after(BiFunction<LocalShard, Q, Precondition> first) {
    return new ShardCall<>(signature, part, first, delivery);
  }

  /** For a part that is cheap or mostly waits: it takes no query slot and is not hedged. */
  public ShardCall<Q, R> light() {
    return new ShardCall<>(signature, part, precondition, Delivery.RETRIED);
  }

  /**
   * For a part that changes data: it goes to one replica, once, without a query slot or a time
   * limit. The call fails if any shard fails, after all shards have ended.
   */
  public ShardCall<Q, R> mutating() {
    return new ShardCall<>(signature, part, precondition, Delivery.ONCE);
  }

  /** Serves only the front servers of the previous release, in place of its current namesake. */
  public ShardCall<Q, R> forPreviousRelease() {
    return forPreviousRelease(ShardCodecs.DEFAULT);
  }

  /**
   * As {@link #forPreviousRelease()}.
   *
   * @param forms convert between this method's types and that release's; see {@link
   *     ShardCodecs#readAs} and {@link ShardCodecs#writtenAs}
   */
  public ShardCall<Q, R> forPreviousRelease(ShardCodecs forms) {
    Signature<Q, R> previous =
        new Signature<>(
            ServedMethods.PREVIOUS + signature.name(),
            signature.request(),
            signature.result(),
            signature.codecs().and(forms));
    return new ShardCall<>(previous, part, precondition, delivery);
  }
}
