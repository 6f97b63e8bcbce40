package io.heliograph.query.feature;

import io.heliograph.query.call.Call;

/** An API that computes results before its viewers request them. Thread-safe. */
@FunctionalInterface
public interface Precomputing {

  /** Computes the results for a whole tenant that have expired, as far as the budget allows. */
  void precompute(Call call);
}
