package io.heliograph.logql.metric;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.page.LinePosition;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.syntax.RangeAggregation;
import org.jspecify.annotations.Nullable;

/** The value of the first or last line, for first_over_time and last_over_time. */
final class EdgeValue implements PartialAggregate {

  private final boolean isFirst;
  private @Nullable LinePosition position;
  private double value;

  EdgeValue(boolean isFirst) {
    this.isFirst = isFirst;
  }

  @Override
  public PartialAggregate empty() {
    return new EdgeValue(isFirst);
  }

  @Override
  public void add(double other, long unixNanos, LinePositions positions, int row) {
    if (position == null || !isInside(Long.compare(unixNanos, position.unixNanos()))) {
      offer(positions.position(row), other);
    }
  }

  @Override
  public void merge(PartialAggregate other) {
    EdgeValue that = (EdgeValue) other;
    if (that.position != null) {
      offer(that.position, that.value);
    }
  }

  private void offer(LinePosition candidate, double other) {
    if (position == null || !isInside(candidate.compareTo(position))) {
      position = candidate;
      value = other;
    }
  }

  /** Whether a line with this comparison result is further from the edge than the current one. */
  private boolean isInside(int comparison) {
    return isFirst ? comparison > 0 : comparison < 0;
  }

  @Override
  public double value(RangeAggregation aggregation, long endUnixNanos) {
    return value;
  }

  @Override
  public void writeTo(ByteOutput out) {
    requireNonNull(position, "position").writeTo(out);
    out.doubleBits(Double.doubleToRawLongBits(value));
  }

  @Override
  public int mergeFrom(ByteInput in) {
    offer(LinePosition.readFrom(in), Double.longBitsToDouble(in.doubleBits()));
    return 0;
  }

  @Override
  public int sizeBytes() {
    return 56;
  }
}
