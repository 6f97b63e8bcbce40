package io.heliograph.query.shard;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Status;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.transport.ShardClient.Delivery;
import io.heliograph.query.shard.transport.ShardConnection;
import io.heliograph.query.shard.transport.ShardResponse;
import io.heliograph.query.shard.transport.ShardUnavailableException;
import io.heliograph.storage.budget.SearchBudget;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;

/** Moves one shard's stream into a queue, on a thread of its own. Thread-safe. */
final class StreamPump<R> implements ShardStream.Sink<R> {

  sealed interface Item<R> {
    StreamPump<R> source();
  }

  /** A replica has accepted the request. */
  record Connected<R>(StreamPump<R> source) implements Item<R> {}

  /** The reader calls {@link #taken} for each batch. */
  record Batch<R>(StreamPump<R> source, R value, long sizeBytes) implements Item<R> {}

  /** The last item. */
  record End<R>(StreamPump<R> source, Optional<Throwable> failure) implements Item<R> {}

  private interface Work {
    void run() throws InterruptedException, ShardUnavailableException;
  }

  /** A larger batch counts as several, so that large items do not multiply the queue's memory. */
  private static final long BYTES_PER_SLOT = 512 << 10;

  final int shard;
  private final SearchBudget budget;
  private final int batchesMax;
  private final Queue<Item<R>> items;
  private final Semaphore freeSlots;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile boolean isCancelled;

  /**
   * @param batchesMax how many batches may wait for the reader
   * @param budget has the memory of the waiting batches
   */
  StreamPump(int shard, Queue<Item<R>> items, int batchesMax, SearchBudget budget) {
    this.budget = budget;
    this.batchesMax = batchesMax;
    this.shard = shard;
    this.items = items;
    this.freeSlots = new Semaphore(batchesMax);
  }

  /**
   * @param localThreads runs the part if the shard is this server's
   */
  <Q> void start(
      Shards shards,
      Call call,
      ShardStream<Q, R> method,
      Q request,
      Delivery delivery,
      ThreadFactory localThreads) {
    if (shard == shards.local().number()) {
      start(localThreads, () -> method.part().run(shards.local(), call, request, this));
    } else {
      start(
          Fanout.THREADS,
          () -> {
            try (ShardConnection connection =
                shards.client().connect(call, shard, delivery, this::isCancelled)) {
              receive(connection, method.signature(), request);
            }
          });
    }
  }

  private void start(ThreadFactory threads, Work work) {
    Runnable pump =
        () -> {
          Optional<Throwable> failure = Optional.empty();
          try {
            work.run();
          } catch (InterruptedException | ShardUnavailableException | RuntimeException | Error e) {
            failure = Optional.of(e);
          }
          items.add(new End<>(this, failure));
          ended.countDown();
        };
    threads.newThread(pump).start();
  }

  private <Q> void receive(
      ShardConnection connection, ShardMethod.Signature<Q, R> signature, Q request)
      throws ShardUnavailableException {
    ShardResponse response = connection.open(signature.name(), signature.encodeRequest(request));
    items.add(new Connected<>(this));
    while (!response.isLast()) {
      if (response.body().length > 0) {
        send(signature.decodeResult(response.body()), response.body().length);
      }
      response = connection.next();
    }
  }

  @Override
  public void send(R batch) {
    send(batch, 0);
  }

  @Override
  public void send(R batch, long sizeBytes) {
    if (!isCancelled) {
      budget.reserve(sizeBytes);
      freeSlots.acquireUninterruptibly(slots(sizeBytes));
    }
    if (isCancelled) {
      throw Status.CANCELLED.withDescription("the reader has stopped").asRuntimeException();
    }
    items.add(new Batch<>(this, batch, sizeBytes));
  }

  private int slots(long sizeBytes) {
    return Math.clamp(sizeBytes / BYTES_PER_SLOT, 1, batchesMax);
  }

  @Override
  public boolean isCancelled() {
    return isCancelled;
  }

  /** Makes room for another batch. */
  void taken(Batch<R> batch) {
    budget.release(batch.sizeBytes);
    freeSlots.release(slots(batch.sizeBytes));
  }

  void cancel() {
    isCancelled = true;
    freeSlots.release(batchesMax);
  }

  /** Waits for the thread, which may use the call's budget and the stores until it ends. */
  void awaitEnd() {
    Uninterruptibles.awaitUninterruptibly(ended);
  }
}
