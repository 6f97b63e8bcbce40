package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.traceql.syntax.MetricExpr.Function;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The cells of any function over a sample. Confined to one thread. */
final class SampledCells implements CellValues {

  private static final int SPAN_BITS = 24;
  private static final int BUCKET_BITS = 16;

  private final Function function;
  private final SampledRows rows;
  private final MemoryTracker memory;
  private final List<SampledCell> cells = new ArrayList<>();

  SampledCells(Function function, SampledRows rows, MemoryTracker memory) {
    this.function = function;
    this.rows = rows;
    this.memory = memory;
  }

  SampledCell newCell() {
    return new SampledCell(function, memory);
  }

  @Override
  public void grow(int cellCount) {
    while (cells.size() < cellCount) {
      cells.add(newCell());
    }
  }

  @Override
  public void add(GroupNumbers groups, int[] cellOfGroup, double[] values, long[] weights) {
    // The spans of each trace must stay together, in the order that their buckets need.
    boolean hasBuckets = function == Function.QUANTILE || function == Function.HISTOGRAM;
    long[] order = new long[groups.size()];
    for (int span = 0; span < order.length; span++) {
      int bucket = hasBuckets && !Double.isNaN(values[span]) ? Buckets.of(values[span]) : 0;
      long key = (long) rows.trace(groups.row(span)) << BUCKET_BITS | (Short.MAX_VALUE - bucket);
      order[span] = key << SPAN_BITS | span;
    }
    Arrays.sort(order);
    for (long key : order) {
      int span = (int) key & ((1 << SPAN_BITS) - 1);
      int cell = cellOfGroup[groups.groups()[span]];
      double value = values.length == 0 ? 0 : values[span];
      if (cell != NO_CELL && !Double.isNaN(value)) {
        int row = groups.row(span);
        double spans = weights.length == 0 ? 1 : Counting.WEIGHTED.spans(weights[row]);
        cells.get(cell).add(rows.unit(row), rows.weights[row], rows.weightMax, spans, value);
      }
    }
  }

  @Override
  public void merge(int cell, CellValues other, int otherCell) {
    cell(cell).merge(((SampledCells) other).cell(otherCell));
  }

  @Override
  public void encode(int cell, ByteOutput out) {
    cell(cell).encode(out);
  }

  @Override
  public void merge(int cell, ByteInput in) {
    cell(cell).merge(in);
  }

  SampledCell cell(int cell) {
    return cells.get(cell);
  }

  long units() {
    return cells.stream().mapToLong(cell -> cell.count().units()).sum();
  }
}
