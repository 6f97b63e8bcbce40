package io.heliograph.query.cache;

import io.heliograph.api.v1.Estimate;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.query.logql.SampledStatistics;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.Estimation;
import io.heliograph.storage.estimate.Read;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of the {@link Estimator}. Without an estimate, the exact result is the response.
 *
 * @param exact empty only if there is an estimate, and no step is exact
 * @param isRefinable whether another round can add exact steps
 */
record Outcome<R, E>(Optional<Read<R>> exact, Optional<Read<E>> estimate, boolean isRefinable) {

  /**
   * Reads the pages to their end or to a limit, if neither an attempt nor the sample has a result.
   */
  static <R, E> Outcome<R, E> of(
      Estimation<R, E> reads, Optional<Read<E>> estimate, boolean isRefinable) {
    return reads.isExact() || estimate.isEmpty()
        ? new Outcome<>(Optional.of(reads.finishExactly()), Optional.empty(), false)
        : new Outcome<>(reads.exact(), estimate, isRefinable);
  }

  /** The steps from this time on are exact. */
  long exactFromUnixNanos() {
    return Estimation.exactFromUnixNanos(exact);
  }

  /**
   * The problems of both evaluations. A limit is none, because the estimate has the other steps.
   */
  List<Warning> warnings() {
    return Stream.concat(
            estimate.orElseThrow().warnings().stream(),
            exact.stream().flatMap(found -> found.warnings().stream()))
        .filter(warning -> !Truncation.isReason(warning))
        .distinct()
        .toList();
  }

  /** Requires an estimate. */
  Estimate.Builder message(Call call) {
    return SampledStatistics.estimate(call, estimate.orElseThrow().sample())
        .setRefinable(isRefinable);
  }

  /** The statistics of a response with an estimate, whose exact part is between two times. */
  QueryStatistics statistics(Call call, long coveredFromUnixNanos, long endUnixNanos) {
    return ApiConversions.statistics(warnings(), call.budget().statistics()).toBuilder()
        .setComplete(false)
        .setCovered(ApiConversions.covered(coveredFromUnixNanos, endUnixNanos))
        .setEstimate(message(call))
        .build();
  }
}
