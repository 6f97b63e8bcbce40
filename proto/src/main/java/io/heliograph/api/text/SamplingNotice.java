package io.heliograph.api.text;

import io.heliograph.api.v1.QueryStatistics;
import java.util.Optional;

/** Says how a result counts sampled spans, in the same words for every client. */
public final class SamplingNotice {
  private SamplingNotice() {}

  /** Empty unless spans were sampled. */
  public static Optional<String> of(QueryStatistics statistics) {
    return switch (statistics.getSampling()) {
      case SAMPLING_STATUS_WEIGHTED ->
          Optional.of(
              "Spans are sampled or are batches, and each counts for all that it represents.");
      case SAMPLING_STATUS_UNWEIGHTED ->
          Optional.of(
              "Spans are sampled, but each counts once. To weight a TraceQL metrics query, add the hint: with (extrapolate=true)");
      case SAMPLING_STATUS_UNSPECIFIED, SAMPLING_STATUS_UNSUPPORTED, UNRECOGNIZED ->
          Optional.empty();
    };
  }
}
