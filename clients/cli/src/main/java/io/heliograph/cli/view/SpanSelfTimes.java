package io.heliograph.cli.view;

import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayList;
import java.util.List;

/** Computes self time: a span's duration, excluding time with a running child. */
final class SpanSelfTimes {

  private SpanSelfTimes() {}

  /**
   * Returns each row's self time in nanoseconds.
   *
   * @param rows the spans in waterfall order: parents before children, and siblings by start time
   */
  static long[] nanos(List<SpanTree.Row> rows) {
    long[] selfNanos = new long[rows.size()];
    long[] coveredUntil = new long[rows.size()];
    List<Integer> ancestors = new ArrayList<>();
    for (int i = 0; i < selfNanos.length; i++) {
      SpanTree.Row row = rows.get(i);
      Span span = row.span();
      selfNanos[i] = Math.max(0, span.getEndTimeUnixNano() - span.getStartTimeUnixNano());
      coveredUntil[i] = span.getStartTimeUnixNano();
      ancestors.subList(row.depth(), ancestors.size()).clear();
      if (row.depth() > 0) {
        int parent = ancestors.getLast();
        long start = Math.max(span.getStartTimeUnixNano(), coveredUntil[parent]);
        long end =
            Math.min(span.getEndTimeUnixNano(), rows.get(parent).span().getEndTimeUnixNano());
        if (end > start) {
          selfNanos[parent] -= end - start;
          coveredUntil[parent] = end;
        }
      }
      ancestors.add(i);
    }
    return selfNanos;
  }
}
