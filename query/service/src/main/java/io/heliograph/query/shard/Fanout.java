package io.heliograph.query.shard;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.heliograph.base.process.Tasks;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallFailure;
import io.heliograph.query.shard.ShardMethod.Signature;
import io.heliograph.query.shard.transport.ShardResponse;
import io.heliograph.query.shard.transport.ShardUnavailableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * One round of requests to several shards.
 *
 * <p>Remote requests run in parallel on virtual threads, while the calling thread runs the local
 * part. Queries and mutations handle failures differently. A query continues without an unavailable
 * shard if the call's policy allows that, and any other failure cancels the outstanding requests. A
 * mutation cannot be undone, so every shard runs to its end, and the caller learns which ones have
 * failed.
 *
 * <p>Example: shard 0 calls the shards 0, 1 and 2, and shard 1 is down. {@link #run} returns the
 * results of 0 and 2, and the response gets a warning. Later rounds of the call skip shard 1, even
 * if it is back, so that they agree with this one. {@link #runToEnd} throws "failed on shards [1]
 * and succeeded on shards [0, 2]".
 *
 * <p>Used once, by the calling thread.
 */
final class Fanout<Q, R> {

  static final ThreadFactory THREADS = Thread.ofVirtual().name("shard-call-", 0).factory();

  /** Memory per byte of a response while it is decoded: the bytes and their objects. */
  private static final long MEMORY_PER_BYTE = 4;

  interface Local<Q, R> {
    R run(Q request) throws InterruptedException;
  }

  interface Remote {
    ShardResponse exchange(int shard, byte[] body) throws ShardUnavailableException;
  }

  private final Shards shards;
  private final Call call;
  private final Signature<Q, R> signature;
  private final IntFunction<Q> requests;
  private final NavigableMap<Integer, FutureTask<R>> tasks = new TreeMap<>();
  private final List<Integer> missing = new ArrayList<>();
  private final AtomicLong reservedBytes = new AtomicLong();
  private volatile boolean isStopped;

  Fanout(Shards shards, Call call, Signature<Q, R> signature, IntFunction<Q> requests) {
    this.shards = shards;
    this.call = call;
    this.signature = signature;
    this.requests = requests;
  }

  /** Whether the outcome is decided, so that outstanding requests can be cancelled. */
  boolean isStopped() {
    return isStopped;
  }

  /** Runs a query. The first failure cancels the other shards. */
  Partials<R> run(Collection<Integer> targets, Local<Q, R> local, Remote remote) {
    shards.reportGaps(call);
    int own = shards.local().number();
    NavigableMap<Integer, R> results = new TreeMap<>();
    try {
      startRemote(targets, remote);
      if (targets.contains(own)) {
        results.put(own, local.run(requests.apply(own)));
      }
      tasks.forEach((shard, task) -> {
        try {
          results.put(shard, result(task));
        } catch (ShardUnavailableException e) {
          missing.add(shard);
          call.shards().missing(shard, e.reason());
        }
      });
      return partials(results);
    } catch (InterruptedException e) {
      throw CallFailure.of(e);
    } finally {
      stop();
    }
  }

  /**
   * Runs a mutation. Every shard runs to completion, and a failure names the shards that failed.
   */
  Partials<R> runToEnd(Collection<Integer> targets, Local<Q, R> local, Remote remote) {
    int own = shards.local().number();
    if (targets.size() == 1 && targets.contains(own)) {
      return run(targets, local, remote);
    }
    NavigableMap<Integer, R> results = new TreeMap<>();
    NavigableMap<Integer, Status> failures = new TreeMap<>();
    try {
      startRemote(targets, remote);
      missing.forEach(
          shard -> failures.put(shard, Status.UNAVAILABLE.withDescription("no response")));
      if (targets.contains(own)) {
        FutureTask<R> localTask = new FutureTask<>(() -> local.run(requests.apply(own)));
        localTask.run();
        tasks.put(own, localTask);
      }
      tasks.forEach((shard, task) -> {
        try {
          results.put(shard, result(task));
        } catch (ShardUnavailableException e) {
          failures.put(shard, Status.UNAVAILABLE.withDescription(e.reason()));
        } catch (RuntimeException e) {
          failures.put(shard, CallFailure.of(e).getStatus());
        }
      });
    } finally {
      stop();
    }
    if (failures.isEmpty()) {
      return partials(results);
    }
    Status first = failures.firstEntry().getValue();
    throw first
        .withDescription(
            "failed on shards %s and succeeded on shards %s; repeat the request: %s"
                .formatted(failures.keySet(), results.keySet(), first.getDescription()))
        .asRuntimeException();
  }

  /** A shard that is missing stays missing for the rest of the call. */
  private void startRemote(Collection<Integer> targets, Remote remote) {
    for (int shard : targets) {
      if (shard == shards.local().number() || tasks.containsKey(shard)) {
        continue;
      }
      if (call.shards().isMissing(shard)) {
        missing.add(shard);
        continue;
      }
      byte[] body = signature.encodeRequest(requests.apply(shard));
      FutureTask<R> task = new FutureTask<>(() -> decode(remote.exchange(shard, body)));
      tasks.put(shard, task);
      THREADS.newThread(task).start();
    }
  }

  private R decode(ShardResponse response) {
    long bytes = MEMORY_PER_BYTE * response.body().length;
    call.budget().reserve(bytes);
    reservedBytes.addAndGet(bytes);
    return signature.decodeResult(response.body());
  }

  private R result(FutureTask<R> task) throws ShardUnavailableException {
    try {
      return task.get();
    } catch (InterruptedException e) {
      throw CallFailure.of(e);
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      Throwables.throwIfInstanceOf(cause, ShardUnavailableException.class);
      throw unchecked(cause);
    }
  }

  private Partials<R> partials(Map<Integer, R> results) {
    List<Partial<R>> list = new ArrayList<>(results.size());
    results.forEach((shard, result) -> list.add(new Partial<>(shard, result)));
    missing.sort(null);
    return new Partials<>(list, missing);
  }

  /** No task may use the call's budget after the call has ended. */
  private void stop() {
    isStopped = true;
    for (FutureTask<R> task : tasks.values()) {
      // The failure was handled, or an earlier one is being thrown.
      Tasks.awaitEnd(task);
    }
    if (reservedBytes.get() > 0) {
      call.budget().release(reservedBytes.get());
    }
  }

  /** Rethrows a failure from another thread. */
  static RuntimeException unchecked(Throwable failure) {
    Throwables.throwIfUnchecked(failure);
    return failure instanceof InterruptedException
        ? CallFailure.of(failure)
        : new IllegalStateException(failure);
  }
}
