package io.heliograph.query.call;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Comparators;
import io.grpc.Status;
import io.heliograph.base.log.LogEnds;
import io.heliograph.syntax.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tracks how far the stores lag behind acknowledged data. Thread-safe. */
public interface ReadWatermark {

  /**
   * One store's progress.
   *
   * @param signal traces, logs or metrics
   * @param applied searchable frames
   * @param checkpointed frames that are durable in the store
   */
  record StoreProgress(String signal, LogEnds applied, LogEnds checkpointed) {}

  /** The frames that have been acknowledged. */
  LogEnds acknowledged();

  List<StoreProgress> stores();

  /** The offset of this shard's log below which every store has applied all frames. */
  default long appliedEnd() {
    return stores().stream().mapToLong(store -> store.applied().end(0)).min().orElse(0);
  }

  /** A view of one store; of all if none has that name. */
  ReadWatermark of(String store);

  /**
   * Maps each store that has not yet applied everything acknowledged before startup to a warning
   * about the missing data. Stays empty once all stores have caught up.
   */
  Map<String, String> behind();

  /**
   * Waits until all data acknowledged before this call is searchable in every store.
   *
   * @return false if {@code timeout} elapsed first
   */
  boolean awaitApplied(Duration timeout) throws InterruptedException;

  /**
   * Waits until the frames below {@code ends} are searchable in every store. Another server on the
   * same log may have applied them earlier.
   *
   * @return false if {@code timeout} elapsed first
   */
  boolean awaitApplied(LogEnds ends, Duration timeout) throws InterruptedException;

  /**
   * Waits until the stores have executed a tenant's deletions that they have applied, and that
   * another replica or an earlier run may have acknowledged.
   *
   * @return false if {@code timeout} elapsed first
   */
  boolean awaitDeletions(String tenant, Duration timeout) throws InterruptedException;

  /**
   * Waits until the frames below {@code ends} are searchable in every store.
   *
   * @param ends empty for all data acknowledged before this call
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if {@code timeout} elapsed first
   */
  default void requireApplied(Optional<LogEnds> ends, Duration timeout)
      throws InterruptedException {
    if (!(ends.isPresent() ? awaitApplied(ends.get(), timeout) : awaitApplied(timeout))) {
      String limit = GoDuration.text(timeout.toNanos());
      throw Status.UNAVAILABLE
          .withDescription("strong read: the stores did not catch up within " + limit)
          .asRuntimeException();
    }
  }

  /**
   * The wait of a strong read or an export. A store has applied a deletion as soon as it starts it,
   * so {@link #requireApplied} alone could return deleted rows. This method then also waits for the
   * tenant's deletions, within the same timeout: if the stores take 3 of 5 s, 2 s are left.
   *
   * @param ends empty for all data acknowledged before this call
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if {@code timeout} elapsed first
   */
  default void requireStrong(String tenant, Optional<LogEnds> ends, Duration timeout)
      throws InterruptedException {
    Stopwatch waited = Stopwatch.createStarted();
    requireApplied(ends, timeout);
    if (!awaitDeletions(tenant, Comparators.max(Duration.ZERO, timeout.minus(waited.elapsed())))) {
      throw Status.UNAVAILABLE
          .withDescription("strong read: a deletion is still running on this server; retry later")
          .asRuntimeException();
    }
  }

  /**
   * Makes all data acknowledged before this call durable in every store.
   *
   * @return false if {@code timeout} elapsed first
   */
  boolean flush(Duration timeout) throws InterruptedException;
}
