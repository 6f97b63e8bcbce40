package io.heliograph.query.shard;

import io.grpc.StatusRuntimeException;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets background queries, such as rules, see all data of a signal that other shards had
 * acknowledged at a given moment.
 *
 * <p>A strong read gives that guarantee, but costs each shard a request for the end of its log, and
 * many rules are due at the same time. So callers share one strong read, which returns only the log
 * ends that the shards have reached. Their own queries then require those ends. A caller may use
 * any read that started after its {@link #mark}, which is the number of reads started so far.
 *
 * <p>Example: 100 rules take the mark 7. The first to call {@link #await} performs read 8, and the
 * other 99 wait for it and use its result. A rule that takes its mark during that read gets 8, and
 * needs read 9, because read 8 may have missed its data.
 *
 * <p>Thread-safe.
 */
public final class ShardWatermark {

  private static final SearchBudget.Limits LIMITS =
      new SearchBudget.Limits(Duration.ofSeconds(30), Long.MAX_VALUE, 1 << 20);

  /** Does nothing: as a strong call, it returns once the shard has caught up. */
  private static final ShardCall<Boolean, Boolean> CATCH_UP =
      ShardCall.of("shard.catch-up", Boolean.class, Boolean.class, (_, _, _) -> true).light();

  public static final List<ShardMethod> METHODS = List.of(CATCH_UP);

  private record Outcome(LogEnds ends, Optional<StatusRuntimeException> failure) {}

  private static final Outcome NOTHING = new Outcome(LogEnds.NONE, Optional.empty());

  private final Shards shards;
  private final String signal;
  private final AtomicLong readsStarted = new AtomicLong();
  private final ReentrantLock reading = new ReentrantLock();
  private volatile Outcome latest = NOTHING;

  ShardWatermark(Shards shards, String signal) {
    this.signal = signal;
    this.shards = shards;
  }

  /** Returns a mark for the data that is acknowledged now. */
  public long mark() {
    return readsStarted.get();
  }

  /**
   * Waits for a strong read that started after the mark. {@link #requirements} reports its failure.
   */
  public void await(long mark) throws InterruptedException {
    reading.lockInterruptibly();
    try {
      if (readsStarted.compareAndSet(mark, mark + 1)) {
        latest = read();
      }
    } finally {
      reading.unlock();
    }
  }

  private Outcome read() {
    List<Integer> others =
        shards.numbers().stream().filter(shard -> shard != shards.local().number()).toList();
    if (others.isEmpty()) {
      return NOTHING;
    }
    CallShards strong = new CallShards(CallShards.Policy.STRONG.reading(signal));
    try (SearchBudget budget =
        new SearchBudget(
            LIMITS, ProcessBudget.MEMORY.part(LIMITS.memoryBytes()), System::nanoTime)) {
      var _ =
          shards.on(
              new Call(TenantScope.all(""), budget, false, strong), others, CATCH_UP, _ -> true);
      return new Outcome(strong.required(), Optional.empty());
    } catch (StatusRuntimeException e) {
      return new Outcome(LogEnds.NONE, Optional.of(e));
    }
  }

  /**
   * Returns the state for a call that sees the data of the latest strong read, on any replica.
   *
   * @throws StatusRuntimeException UNAVAILABLE if a shard failed that read
   */
  public CallShards requirements() {
    Outcome outcome = latest;
    if (outcome.failure.isPresent()) {
      throw outcome.failure.get().getStatus().asRuntimeException();
    }
    CallShards requirements = new CallShards(CallShards.Policy.COMPLETE.reading(signal));
    requirements.require(outcome.ends);
    return requirements;
  }
}
