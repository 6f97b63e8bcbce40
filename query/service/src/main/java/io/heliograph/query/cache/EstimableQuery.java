package io.heliograph.query.cache;

import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.search.TimeRange;
import java.util.Optional;

/**
 * The {@link Estimator}'s view of one request. Confined to the thread of the call.
 *
 * @param <R> an exact result
 * @param <E> an immutable estimate
 */
interface EstimableQuery<R, E> {

  /** Equal for requests that differ only in their accuracy. */
  Object key();

  Signal store();

  /** The times of the steps. */
  TimeRange range();

  /** Evaluates the query through the result cache. A truncation gives the first exact step. */
  Read<R> exact();

  /**
   * Estimates all steps. Empty if the query cannot be estimated, or if a shard lacks the method.
   *
   * @param rows the approximate number of items to read in each shard
   */
  Optional<Read<E>> estimate(long rows);

  /** The approximate heap size of an estimate. */
  long sizeBytes(E estimate);
}
