package io.heliograph.query.cache;

import io.heliograph.api.v1.Estimate;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.estimate.Estimation;
import io.heliograph.storage.estimate.Read;
import io.heliograph.storage.estimate.SampledRows;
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

  /** The steps from this time on are exact. */
  long exactFromUnixNanos() {
    return Estimation.exactFromUnixNanos(exact);
  }

  /**
   * The problems of both evaluations. A limit is none, because the estimate has the other steps.
   */
  List<String> warnings() {
    return Stream.concat(
            estimate.orElseThrow().warnings().stream(),
            exact.stream().flatMap(found -> found.warnings().stream()))
        .filter(warning -> !Truncation.isReason(warning))
        .distinct()
        .toList();
  }

  /** Requires an estimate. A call with a scope gets no sizes, because they include hidden rows. */
  Estimate message(Call call) {
    SampledRows sample = estimate.orElseThrow().sample();
    Estimate.Builder message = Estimate.newBuilder().setRefinable(isRefinable);
    if (call.scope().isAll()) {
      message.setSampledItems(sample.sampledRows()).setRepresentedItems(sample.representedRows());
    }
    return message.build();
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
