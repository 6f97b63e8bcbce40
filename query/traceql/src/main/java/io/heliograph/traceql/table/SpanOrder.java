package io.heliograph.traceql.table;

import com.carrotsearch.hppc.sorting.IndirectSort;

/** Sorts rows by start time, then span ID, then row number. */
public record SpanOrder(SpanColumnTable spans) {

  public int compare(int left, int right) {
    int byStart = Long.compare(spans.starts().at(left), spans.starts().at(right));
    if (byStart != 0) {
      return byStart;
    }
    int byId = Long.compareUnsigned(spans.spanId(left), spans.spanId(right));
    return byId != 0 ? byId : Integer.compare(left, right);
  }

  /** The rows in order. */
  public int[] sorted(int[] rows) {
    int[] positions =
        IndirectSort.mergesort(0, rows.length, (left, right) -> compare(rows[left], rows[right]));
    int[] sorted = new int[rows.length];
    for (int position = 0; position < sorted.length; position++) {
      sorted[position] = rows[positions[position]];
    }
    return sorted;
  }
}
