package io.heliograph.storage.engine;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.storage.engine.deletion.Deletions;
import io.heliograph.storage.engine.shard.Shard;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.Stubs;
import io.heliograph.storage.search.TimeRange;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Stubs that wait for the consumer thread to give them their places. Thread-safe. */
final class Evictions {

  /** A consumer that runs does its work every second. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private record Eviction(
      Shard<?> shard,
      SealedPartition partition,
      Stubs.Staged stub,
      CompletableFuture<Boolean> outcome) {}

  /** The thread that takes one out decides on it. */
  private final Queue<Eviction> waiting = new ConcurrentLinkedQueue<>();

  private final Deletions deletions;
  private volatile boolean isClosed;

  Evictions(Deletions deletions) {
    this.deletions = deletions;
  }

  /**
   * Waits until a stub has replaced a partition, or will not.
   *
   * @throws IOException if the disk refuses; then nobody knows which one is there
   */
  boolean replace(Shard<?> shard, SealedPartition partition, Stubs.Staged stub)
      throws IOException, InterruptedException {
    Eviction eviction = new Eviction(shard, partition, stub, new CompletableFuture<>());
    waiting.add(eviction);
    try {
      return eviction.outcome().get(isClosed ? 0 : PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return !waiting.remove(eviction) && isDoneAfterAll(eviction);
    } catch (InterruptedException e) {
      if (!waiting.remove(eviction)) {
        // The caller must not delete the stub while it is renamed.
        var _ = isDoneAfterAll(eviction);
      }
      throw e;
    } catch (ExecutionException e) {
      throw new IOException("cannot evict: " + stub.place(), e.getCause());
    }
  }

  private static boolean isDoneAfterAll(Eviction eviction) {
    return eviction.outcome().exceptionally(failure -> false).join();
  }

  boolean hasWork() {
    return !waiting.isEmpty();
  }

  /** Decides on the pending evictions. Consumer thread; all lanes are idle. */
  void step() {
    for (Eviction next = waiting.poll(); next != null; next = waiting.poll()) {
      try {
        next.outcome().complete(evict(next));
      } catch (RuntimeException e) {
        next.outcome().completeExceptionally(e);
        throw e;
      }
    }
  }

  private boolean evict(Eviction eviction) {
    SealedPartition partition = eviction.partition();
    boolean isLocal = !partition.reader().isEvicted();
    if (!partition.isCurrent()
        || deletions.areBusyWith(partition)
        || (isLocal && deletions.await(partition))) {
      return false;
    }
    eviction.stub().offer();
    checkState(eviction.shard().replace(partition, TimeRange.ALL), "partition is not its shard's");
    if (!isLocal) {
      deletions.retry();
    }
    return true;
  }

  /** Refuses the pending evictions, and all later ones. */
  void close() {
    isClosed = true;
    for (Eviction next = waiting.poll(); next != null; next = waiting.poll()) {
      next.outcome().complete(false);
    }
  }
}
