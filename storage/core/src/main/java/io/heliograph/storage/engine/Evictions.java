package io.heliograph.storage.engine;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.storage.engine.deletion.Deletions;
import io.heliograph.storage.engine.stripe.Stripe;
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

/** Queues stubs until the consumer thread swaps them for their partitions. Thread-safe. */
final class Evictions {

  /** The timeout for an eviction. A healthy consumer processes the queue every second. */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private record Eviction(
      Stripe<?> stripe,
      SealedPartition partition,
      Stubs.Staged stub,
      CompletableFuture<Boolean> outcome) {}

  /** The thread that removes an eviction from the queue determines its outcome. */
  private final Queue<Eviction> waiting = new ConcurrentLinkedQueue<>();

  private final Deletions deletions;
  private volatile boolean isClosed;

  Evictions(Deletions deletions) {
    this.deletions = deletions;
  }

  /**
   * Waits until a stub has replaced a partition, and returns false if it was rejected or timed out.
   *
   * @throws IOException if a disk operation fails; either the stub or the partition may then be in
   *     place
   */
  boolean replace(Stripe<?> stripe, SealedPartition partition, Stubs.Staged stub)
      throws IOException, InterruptedException {
    Eviction eviction = new Eviction(stripe, partition, stub, new CompletableFuture<>());
    waiting.add(eviction);
    try {
      return eviction.outcome().get(isClosed ? 0 : TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      return !waiting.remove(eviction) && awaitSuccess(eviction);
    } catch (InterruptedException e) {
      if (!waiting.remove(eviction)) {
        // The caller must not delete the stub while it is being renamed.
        var _ = awaitSuccess(eviction);
      }
      throw e;
    } catch (ExecutionException e) {
      throw new IOException("cannot evict partition: " + stub.target(), e.getCause());
    }
  }

  private static boolean awaitSuccess(Eviction eviction) {
    return eviction.outcome().exceptionally(failure -> false).join();
  }

  boolean hasWork() {
    return !waiting.isEmpty();
  }

  /** Processes the pending evictions. Consumer thread; all lanes are idle. */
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
    checkState(
        eviction.stripe().replace(partition, TimeRange.ALL),
        "partition does not belong to its stripe");
    if (!isLocal) {
      deletions.retry();
    }
    return true;
  }

  /** Rejects the pending evictions, and all later ones. */
  void close() {
    isClosed = true;
    for (Eviction next = waiting.poll(); next != null; next = waiting.poll()) {
      next.outcome().complete(false);
    }
  }
}
