package io.heliograph.query.shard;

import com.google.common.collect.AbstractIterator;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallFailure;
import io.heliograph.query.shard.transport.ShardClient.Delivery;
import io.heliograph.query.shard.transport.ShardUnavailableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The running {@link ShardStream}s of one call. Confined to the reader's thread. */
public final class ShardStreams<R> implements AutoCloseable {

  /** The batches that may wait for the reader, from all shards together. */
  private static final int BATCHES_MAX = 32;

  private static final ThreadFactory LOCAL_THREADS = new LowPriorityThreads("query-stream-");

  private final Call call;
  private final List<StreamPump<R>> pumps = new ArrayList<>();
  private final Map<Integer, Iterator<R>> batches = new HashMap<>();

  private ShardStreams(Call call) {
    this.call = call;
  }

  static <Q, R> ShardStreams<R> open(
      Shards shards,
      Call call,
      Collection<Integer> targets,
      ShardStream<Q, R> method,
      IntFunction<Q> requests) {
    shards.reportGaps(call);
    Map<Integer, Q> available = new HashMap<>();
    targets.stream()
        .filter(shard -> !call.shards().isMissing(shard))
        .forEach(shard -> available.put(shard, requests.apply(shard)));
    ShardStreams<R> streams = new ShardStreams<>(call);
    available.forEach((shard, request) -> {
      BlockingQueue<StreamPump.Item<R>> items = new LinkedBlockingQueue<>();
      StreamPump<R> pump =
          new StreamPump<>(shard, items, Math.ceilDiv(BATCHES_MAX, targets.size()), call.budget());
      pump.start(shards, call, method, request, Delivery.RETRIED, LOCAL_THREADS);
      streams.pumps.add(pump);
      streams.batches.put(shard, streams.new Batches(items));
    });
    return streams;
  }

  /** One shard's batches. They end early if the shard is missing. */
  public Iterator<R> of(int shard) {
    return batches.getOrDefault(shard, Collections.emptyIterator());
  }

  /** Cancels the streams that have not ended. */
  @Override
  public void close() {
    pumps.forEach(StreamPump::cancel);
    pumps.forEach(StreamPump::awaitEnd);
  }

  private final class Batches extends AbstractIterator<R> {

    private final BlockingQueue<StreamPump.Item<R>> items;

    Batches(BlockingQueue<StreamPump.Item<R>> items) {
      this.items = items;
    }

    @Override
    protected @Nullable R computeNext() {
      try {
        return switch (items.take()) {
          case StreamPump.Connected<R> _ -> computeNext();
          case StreamPump.Batch<R> batch -> {
            batch.source().taken(batch);
            yield batch.value();
          }
          case StreamPump.End<R> end -> {
            end.failure().ifPresent(failure -> failed(end.source().shard, failure));
            yield endOfData();
          }
        };
      } catch (InterruptedException e) {
        throw CallFailure.of(e);
      }
    }

    private void failed(int shard, Throwable failure) {
      if (!(failure instanceof ShardUnavailableException unavailable)) {
        throw Fanout.unchecked(failure);
      }
      call.shards().missing(shard, unavailable.reason());
    }
  }
}
