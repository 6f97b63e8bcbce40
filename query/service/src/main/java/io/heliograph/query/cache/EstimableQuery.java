package io.heliograph.query.cache;

import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The {@link Estimator}'s view of one request. Confined to the thread of the call.
 *
 * @param <R> an exact result
 * @param <E> an immutable estimate
 */
interface EstimableQuery<R, E> {

  /**
   * @param truncation the first exact step, if a limit stopped the evaluation
   */
  record Exact<R>(R result, List<String> warnings, Optional<Truncation> truncation) {}

  /**
   * An estimate of all steps.
   *
   * @param warnings the problems of its scan, including a limit that stopped it
   * @param matchedUnits the number of sampled traces or records that match the query
   * @param sizeBytes the approximate heap size of the result
   */
  record Sampled<E>(
      E result,
      List<String> warnings,
      long sampledItems,
      long representedItems,
      long matchedUnits,
      long sizeBytes) {

    Sampled<E> with(List<String> more) {
      List<String> all = Stream.concat(warnings.stream(), more.stream()).toList();
      return new Sampled<>(result, all, sampledItems, representedItems, matchedUnits, sizeBytes);
    }
  }

  /** Equal for requests that differ only in their accuracy. */
  Object key();

  ChangedStore store();

  /** The times of the steps. */
  TimeRange range();

  /** Evaluates the query through the result cache, so that a later call continues. */
  Exact<R> exact();

  /**
   * Estimates all steps. Empty if the query cannot be estimated, or if a shard lacks the method.
   *
   * @param rows the approximate number of items to read in each shard
   */
  Optional<Sampled<E>> estimate(long rows);
}
