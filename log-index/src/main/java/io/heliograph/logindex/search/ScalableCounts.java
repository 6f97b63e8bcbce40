package io.heliograph.logindex.search;

import io.heliograph.storage.aggregate.Accumulator;

/**
 * Counts of records that can be extrapolated from a sample of pages.
 *
 * @param <A> the implementing class
 */
public interface ScalableCounts<A extends ScalableCounts<A>> extends Accumulator<MatchedPage, A> {

  /** Turns the counts of a sample into estimates for all pages. */
  void scale(SampleWeight weight);
}
