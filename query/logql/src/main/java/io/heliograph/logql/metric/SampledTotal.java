package io.heliograph.logql.metric;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.syntax.RangeAggregation;
import io.heliograph.storage.estimate.EstimatedValue;
import io.heliograph.storage.estimate.SampledMean;
import io.heliograph.storage.estimate.SampledRows;

/** A count, sum, rate or mean of the lines of a sample. */
final class SampledTotal implements PartialAggregate {

  /**
   * The most lines, and the greatest amount, that a line which the sample missed would have added.
   */
  record Margin(double lines, double amount) {
    static final Margin NONE = new Margin(0, 0);
  }

  private final boolean countsLines;
  private final SampledMean lines = new SampledMean();

  SampledTotal(boolean countsLines) {
    this.countsLines = countsLines;
  }

  /** The margin for the steps of a series, whose lines this state has. */
  Margin margin(SampledRows sample) {
    double weight = sample.missedWeight(lines.count().units(), lines.count().largest() + 1);
    double mean = lines.sum().value() / lines.count().value();
    return new Margin(weight, Math.max(lines.sum().largest(), weight * mean));
  }

  @Override
  public PartialAggregate empty() {
    return new SampledTotal(countsLines);
  }

  @Override
  public void add(double value, long unixNanos, LinePositions positions, int row) {
    lines.add(lines.count().units(), (double) positions.weight(row), countsLines ? 1 : value);
  }

  @Override
  public void merge(PartialAggregate other) {
    lines.merge(((SampledTotal) other).lines);
  }

  @Override
  public double value(RangeAggregation aggregation, long endUnixNanos) {
    return estimate(aggregation, Margin.NONE).value();
  }

  @Override
  public EstimatedValue estimate(RangeAggregation aggregation, Margin margin) {
    EstimatedValue value =
        switch (aggregation.operation()) {
          case AVG_OVER_TIME -> lines.estimate(margin.lines, margin.amount);
          case RATE, BYTES_RATE ->
              lines.sum().estimate(margin.amount).times(1e9 / aggregation.rangeNanos());
          default -> lines.sum().estimate(margin.amount);
        };
    // The sample does not follow unwrapped values. It may have seen 3,000 gains of 5, and missed
    // one loss of 90,000.
    return countsLines || aggregation.operation().isBytes() ? value : value.unbounded();
  }

  @Override
  public void writeTo(ByteOutput out) {
    lines.encode(out);
  }

  @Override
  public int mergeFrom(ByteInput in) {
    lines.merge(in);
    return 0;
  }

  @Override
  public int sizeBytes() {
    return 24 + SampledMean.SIZE_BYTES;
  }
}
