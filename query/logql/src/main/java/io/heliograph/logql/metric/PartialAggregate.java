package io.heliograph.logql.metric;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.logql.syntax.RangeOperation;
import io.heliograph.storage.estimate.EstimatedValue;

/**
 * The state of a range function over some lines. Lines are added and states are merged in any
 * order. Confined to one thread at a time.
 */
sealed interface PartialAggregate
    permits Total,
        RunningMoments,
        EdgeValue,
        QuantileValues,
        CounterSamples,
        SampledTotal,
        SampledQuantile {

  /** Creates an empty state, for all lines or for those of a sample. */
  static PartialAggregate of(RangeAggregation aggregation, boolean isSampled) {
    if (!isSampled) {
      return of(aggregation);
    }
    return switch (aggregation.operation()) {
      case MIN_OVER_TIME, MAX_OVER_TIME -> new RunningMoments();
      case QUANTILE_OVER_TIME -> new SampledQuantile();
      default ->
          new SampledTotal(of(aggregation) instanceof Total && !aggregation.operation().isBytes());
    };
  }

  private static PartialAggregate of(RangeAggregation aggregation) {
    return switch (aggregation.operation()) {
      case COUNT_OVER_TIME, BYTES_OVER_TIME, BYTES_RATE, ABSENT_OVER_TIME -> new Total();
      case RATE -> aggregation.query().unwrap().isPresent() ? new RunningMoments() : new Total();
      case SUM_OVER_TIME,
          AVG_OVER_TIME,
          MIN_OVER_TIME,
          MAX_OVER_TIME,
          STDVAR_OVER_TIME,
          STDDEV_OVER_TIME ->
          new RunningMoments();
      case FIRST_OVER_TIME -> new EdgeValue(true);
      case LAST_OVER_TIME -> new EdgeValue(false);
      case QUANTILE_OVER_TIME -> new QuantileValues();
      case RATE_COUNTER -> new CounterSamples();
    };
  }

  /** Creates an empty state for the same function. */
  PartialAggregate empty();

  /**
   * Adds the value of a line.
   *
   * @param positions supplies the position of {@code row}, for functions that depend on the order
   */
  void add(double value, long unixNanos, LinePositions positions, int row);

  /** Adds the lines of another state of the same function, which is not modified. */
  void merge(PartialAggregate other);

  /** Encodes the state for another server. Requires at least one line. */
  void writeTo(ByteOutput out);

  /**
   * Adds the lines of an encoded state of the same function.
   *
   * @return the number of lines that now take {@link #lineBytes} more
   */
  int mergeFrom(ByteInput in);

  /**
   * The function's value for the window that ends at the given time. Requires at least one line.
   */
  double value(RangeAggregation aggregation, long endUnixNanos);

  /** As {@link #value}, for the lines of a sample. Their extreme only bounds that of all lines. */
  default EstimatedValue estimate(RangeAggregation aggregation, SampledTotal.Margin margin) {
    double value = value(aggregation, 0);
    return aggregation.operation() == RangeOperation.MAX_OVER_TIME
        ? new EstimatedValue(value, value, Double.POSITIVE_INFINITY)
        : new EstimatedValue(value, Double.NEGATIVE_INFINITY, value);
  }

  /** Estimated memory without lines. */
  int sizeBytes();

  /** Estimated memory per line; 0 if the state has a fixed size. */
  default int lineBytes() {
    return 0;
  }
}
