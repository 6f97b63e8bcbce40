package io.heliograph.storage.engine;

import io.heliograph.storage.engine.shard.Shard;
import io.heliograph.storage.engine.shard.ShardRows;
import java.util.function.Consumer;

/**
 * One lane's part of a frame.
 *
 * @param lane its index
 * @param payloadBytes the size that it counts towards the end of a partition
 * @param rows adds them to the shard; called by the lane
 * @param <R> the store's rows
 */
public record LanePart<R extends ShardRows>(int lane, long payloadBytes, Consumer<Shard<R>> rows) {}
