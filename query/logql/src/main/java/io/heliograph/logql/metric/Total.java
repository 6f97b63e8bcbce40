package io.heliograph.logql.metric;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.syntax.RangeAggregation;

/** A count of lines or bytes. */
final class Total implements PartialAggregate {

  private long total;

  @Override
  public PartialAggregate empty() {
    return new Total();
  }

  @Override
  public void add(double value, long unixNanos, LinePositions positions, int row) {
    total += (long) value;
  }

  void add(long count) {
    total += count;
  }

  @Override
  public void merge(PartialAggregate other) {
    total += ((Total) other).total;
  }

  @Override
  public double value(RangeAggregation aggregation, long endUnixNanos) {
    return switch (aggregation.operation()) {
      case RATE, BYTES_RATE -> total / (aggregation.rangeNanos() / 1e9);
      default -> (double) total;
    };
  }

  @Override
  public void writeTo(ByteOutput out) {
    out.varint(total);
  }

  @Override
  public int mergeFrom(ByteInput in) {
    total += in.varint();
    return 0;
  }

  @Override
  public int sizeBytes() {
    return 16;
  }
}
