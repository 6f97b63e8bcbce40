package io.heliograph.storage.engine;

import io.heliograph.storage.engine.shard.Shard;
import io.heliograph.storage.engine.shard.ShardRows;
import java.util.function.Consumer;

/**
 * One lane's part of a frame.
 *
 * @param lane the lane's index
 * @param payloadBytes the bytes that count towards the partition's size limit
 * @param rows adds the rows to the shard; called by the lane
 * @param <R> the store's rows
 */
public record LanePart<R extends ShardRows>(int lane, long payloadBytes, Consumer<Shard<R>> rows) {}
