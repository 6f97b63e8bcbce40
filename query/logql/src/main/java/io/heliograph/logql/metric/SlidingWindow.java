package io.heliograph.logql.metric;

/**
 * Moves a window over the slices of a series, step by step. Confined to one thread.
 *
 * <p>Aggregates of a fixed size use the two-stack queue: each slice at the front holds the
 * aggregate of itself and the later ones at the front, and the back has one aggregate. So each
 * slice is merged a constant number of times, however long the window is, and nothing is ever
 * subtracted.
 */
final class SlidingWindow {

  private final SeriesSlices series;
  private final PartialAggregate prototype;

  /** The window has the slices in {@code [from, to)}; the front ends at {@link #middle}. */
  private int from;

  private int middle;
  private int to;

  /** The front's aggregates by index of the slice. */
  private final PartialAggregate[] front;

  private PartialAggregate back;

  /**
   * @param prototype any aggregate of the series' function
   */
  SlidingWindow(SeriesSlices series, PartialAggregate prototype) {
    this.series = series;
    this.prototype = prototype;
    this.front = new PartialAggregate[series.size()];
    this.back = prototype.empty();
  }

  /** Moves to the first non-empty window at or after {@code step}. Returns its step, or -1. */
  int advance(int step) {
    while (from < series.size() && SliceCursor.endStep(series.slice(from)) <= step) {
      from++;
    }
    if (from == series.size()) {
      return -1;
    }
    int found = Math.max(step, SliceCursor.firstStep(series.slice(from)));
    while (to < series.size() && SliceCursor.firstStep(series.slice(to)) <= found) {
      if (hasFixedSize()) {
        back.merge(series.aggregate(to));
      }
      to++;
    }
    return found;
  }

  private boolean hasFixedSize() {
    return prototype.lineBytes() == 0;
  }

  /** The aggregate of all lines in the window. */
  PartialAggregate aggregate() {
    if (to - from == 1) {
      return series.aggregate(from);
    }
    PartialAggregate all = prototype.empty();
    if (hasFixedSize()) {
      if (from >= middle) {
        moveBackToFront();
      }
      all.merge(front[from]);
      all.merge(back);
    } else {
      for (int i = from; i < to; i++) {
        all.merge(series.aggregate(i));
      }
    }
    return all;
  }

  private void moveBackToFront() {
    for (int i = to - 1; i >= from; i--) {
      front[i] = prototype.empty();
      front[i].merge(series.aggregate(i));
      if (i + 1 < to) {
        front[i].merge(front[i + 1]);
      }
    }
    middle = to;
    back = prototype.empty();
  }
}
