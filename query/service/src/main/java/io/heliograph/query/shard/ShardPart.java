package io.heliograph.query.shard;

import io.heliograph.query.call.Call;

/**
 * The part of a query that runs on one shard.
 *
 * <p>Some queries send a shard several requests that must share state, such as a snapshot. The
 * first part of such a {@link ShardSession} gets the {@link LocalShard} and returns that state, and
 * each later {@link ShardRound} gets the state instead. A {@link ShardCall} has only one part,
 * which gets the shard.
 *
 * @param <S> the {@link LocalShard}, or the state of a {@link ShardSession}
 * @param <Q> the request
 * @param <R> the shard's partial result
 */
@FunctionalInterface
public interface ShardPart<S, Q, R> {

  R run(S shard, Call call, Q request) throws InterruptedException;
}
