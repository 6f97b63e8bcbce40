package io.heliograph.query.shard;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.shard.transport.ShardClient.Delivery;
import io.heliograph.query.shard.transport.ShardUnavailableException;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/**
 * A subscription to a {@link ShardStream} on all shards. It reconnects after a failure, and
 * includes shards that are added later. Confined to the reader's thread.
 */
public final class ShardFeed<R> implements AutoCloseable {

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  private record Outage(Warning warning, long sinceNanos) {}

  private final Shards shards;
  private final SearchBudget budget;
  private final BiConsumer<StreamPump<R>, SearchBudget> starter;
  private final BlockingQueue<StreamPump.Item<R>> items = new LinkedBlockingQueue<>();
  private final Map<Integer, StreamPump<R>> pumps = new HashMap<>();
  private final Set<Integer> connected = new HashSet<>();
  private final NavigableMap<Integer, Outage> outages = new TreeMap<>();

  private ShardFeed(
      Shards shards, MemoryBudget memory, BiConsumer<StreamPump<R>, SearchBudget> starter) {
    this.shards = shards;
    this.starter = starter;
    this.budget = SearchBudget.unlimited(memory, System::nanoTime);
  }

  static <Q, R> ShardFeed<R> open(
      Shards shards,
      TenantScope scope,
      MemoryBudget memory,
      ShardStream<Q, R> method,
      IntFunction<Q> requests) {
    return new ShardFeed<>(
        shards,
        memory,
        (pump, budget) ->
            pump.start(
                shards,
                new Call(scope, budget, false, new CallShards(CallShards.Policy.SUBSCRIPTION)),
                method,
                requests.apply(pump.shard),
                Delivery.UNTIMED,
                Fanout.THREADS));
  }

  /** Waits for the next batch of any shard. May return empty before the timeout. */
  public Optional<Partial<R>> poll(Duration timeout) throws InterruptedException {
    connect();
    switch (items.poll(timeout.toNanos(), NANOSECONDS)) {
      case null -> {}
      case StreamPump.Connected<R>(StreamPump<R> pump) -> {
        connected.add(pump.shard);
        outages.remove(pump.shard);
      }
      case StreamPump.Batch<R> batch -> {
        batch.source().taken(batch);
        return Optional.of(new Partial<>(batch.source().shard, batch.value()));
      }
      case StreamPump.End<R> end ->
          end.failure().ifPresent(failure -> failed(end.source().shard, failure));
    }
    return Optional.empty();
  }

  private void connect() {
    for (int shard : shards.numbers()) {
      Outage outage = outages.get(shard);
      if (!pumps.containsKey(shard)
          && (outage == null || System.nanoTime() - outage.sinceNanos > RETRY_INTERVAL.toNanos())) {
        StreamPump<R> pump = new StreamPump<>(shard, items, 1, budget);
        starter.accept(pump, budget);
        pumps.put(shard, pump);
      }
    }
  }

  /** A stream that broke is retried at once, and another replica may take over. */
  private void failed(int shard, Throwable failure) {
    if (!(failure instanceof ShardUnavailableException unavailable)) {
      throw Fanout.unchecked(failure);
    }
    pumps.remove(shard);
    if (!connected.remove(shard) && shards.numbers().contains(shard)) {
      Outage earlier = outages.get(shard);
      Warning warning =
          earlier == null ? CallShards.warning(shard, unavailable.reason()) : earlier.warning;
      outages.put(shard, new Outage(warning, System.nanoTime()));
    }
  }

  /** A warning for each shard that is missing now. */
  public List<Warning> warnings() {
    outages.keySet().retainAll(shards.numbers());
    return outages.values().stream().map(Outage::warning).toList();
  }

  @Override
  public void close() {
    pumps.values().forEach(StreamPump::cancel);
    pumps.values().forEach(StreamPump::awaitEnd);
    budget.close();
  }
}
