package io.heliograph.query.baseline;

import io.heliograph.api.v1.GetSeriesExpectationRequest;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;

/** Parses a chart's steps from a request. Throws INVALID_ARGUMENT if they are invalid. */
final class ChartSteps {

  private static final Duration RANGE_MAX = Duration.ofDays(31);
  private static final int STEPS_MAX = 11_000;
  private static final int DEFAULT_STEPS = 300;
  private static final long DEFAULT_STEP_UNIT_MILLIS = 10_000;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private ChartSteps() {}

  static EvaluationSteps of(GetSeriesExpectationRequest request) {
    TimeRange range = ApiConversions.boundedRange(request.getRange(), "range");
    if (range.endUnixNanos() - range.startUnixNanos() > RANGE_MAX.toNanos()) {
      throw ApiErrors.invalid("range", "too long (expected: at most 31 days)");
    }
    long start = range.startUnixNanos() / NANOS_PER_MILLI;
    long end = range.endUnixNanos() / NANOS_PER_MILLI;
    long step =
        request.getStepNanos() == 0
            ? DEFAULT_STEP_UNIT_MILLIS
                * Math.ceilDiv(end - start, DEFAULT_STEPS * DEFAULT_STEP_UNIT_MILLIS)
            : request.getStepNanos() / NANOS_PER_MILLI;
    if (step <= 0) {
      throw ApiErrors.invalid(
          "step_nanos", request.getStepNanos() + " (expected: a millisecond or more, or none)");
    }
    long count = (end - start) / step + 1;
    if (count > STEPS_MAX) {
      throw ApiErrors.invalid(
          "step_nanos",
          "too small: " + count + " steps in the range (expected: at most " + STEPS_MAX + ")");
    }
    return EvaluationSteps.between(start, end, step);
  }
}
