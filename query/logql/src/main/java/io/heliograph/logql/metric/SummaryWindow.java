package io.heliograph.logql.metric;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Keeps summaries of the lines in range. Confined to one thread.
 *
 * <p>Lines that leave the range at the same step are one group. New groups are at the back, with
 * one summary of all. When the front has no group left, the back becomes the front: there, each
 * group has a summary of itself and those behind it. So the range is always two summaries, and each
 * group is put together with others twice, however long the range is.
 */
final class SummaryWindow implements SlidingWindow {

  private static final int GROUP_BYTES = 150;

  /**
   * Lines that leave together.
   *
   * @param behind the first step without them
   */
  private record Group(int behind, Summary summary) {}

  /** Computes a summary's value at the end of a range. */
  interface Result {
    double of(Summary summary, long endUnixNanos);
  }

  private final Result result;

  /** The oldest group is on top. */
  private final Deque<Group> front = new ArrayDeque<>();

  private final List<Group> back = new ArrayList<>();
  private Summary ofBack = new Summary();
  private int groupsMost;

  SummaryWindow(Result result) {
    this.result = result;
  }

  static SummaryWindow of(ToDoubleFunction<Summary> result) {
    return new SummaryWindow((summary, end) -> result.applyAsDouble(summary));
  }

  @Override
  public void add(int behind, long unixNanos, double value) {
    if (back.isEmpty() || back.getLast().behind != behind) {
      back.add(new Group(behind, new Summary()));
      groupsMost = Math.max(groupsMost, front.size() + back.size());
    }
    back.getLast().summary.add(unixNanos, value);
    ofBack.add(unixNanos, value);
  }

  @Override
  public void moveTo(int step) {
    while (!isEmpty()) {
      if (front.isEmpty()) {
        turn();
      }
      if (front.getFirst().behind > step) {
        return;
      }
      front.removeFirst();
    }
  }

  private void turn() {
    Summary later = new Summary();
    for (Group group : back.reversed()) {
      later = group.summary.with(later);
      front.addFirst(new Group(group.behind, later));
    }
    back.clear();
    ofBack = new Summary();
  }

  @Override
  public boolean isEmpty() {
    return front.isEmpty() && back.isEmpty();
  }

  @Override
  public double value(long endUnixNanos) {
    Summary all = front.isEmpty() ? ofBack : front.getFirst().summary.with(ofBack);
    return result.of(all, endUnixNanos);
  }

  @Override
  public long sizeBytes() {
    return (long) GROUP_BYTES * groupsMost;
  }
}
