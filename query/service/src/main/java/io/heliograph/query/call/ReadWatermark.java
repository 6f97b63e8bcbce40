package io.heliograph.query.call;

import io.heliograph.base.log.LogEnds;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Tracks how far the stores lag behind acknowledged data. Thread-safe. */
public interface ReadWatermark {

  /** The error of a strong read for which {@link #awaitDeletions} timed out. */
  String DELETION_RUNS = "strong read: a deletion is still running on this server; retry later";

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
   * Makes all data acknowledged before this call durable in every store.
   *
   * @return false if {@code timeout} elapsed first
   */
  boolean flush(Duration timeout) throws InterruptedException;
}
