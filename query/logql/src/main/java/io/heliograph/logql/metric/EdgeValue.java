package io.heliograph.logql.metric;

import io.heliograph.logql.page.LinePosition;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.syntax.RangeAggregation;
import org.jspecify.annotations.Nullable;

/** The value of the first or of the last line. */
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
  public int sizeBytes() {
    return 56;
  }
}
