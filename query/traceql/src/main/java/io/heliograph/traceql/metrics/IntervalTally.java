package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.table.Intervals;
import io.heliograph.traceql.table.SpanColumnTable;

/**
 * Counts the outcomes of an interval stage in each step, so that a response can report the points
 * that its series omit. Confined to one thread while it is filled, and read-only afterwards.
 */
public final class IntervalTally {
  /** A negative interval is also a complete one. */
  public enum Outcome {
    COMPLETE,
    NEGATIVE,
    MISSING_TO,
    MISSING_FROM
  }

  private static final int OUTCOMES = Outcome.values().length;

  private final String stage;
  private final MetricSteps steps;
  private final Counting counting;

  /** By step, then by outcome. */
  private final long[] counts;

  /**
   * @param stage the query up to the interval stage
   */
  public IntervalTally(String stage, MetricSteps steps, Counting counting) {
    this.stage = stage;
    this.steps = steps;
    this.counting = counting;
    this.counts = new long[OUTCOMES * steps.count()];
  }

  public String stage() {
    return stage;
  }

  /** The count in all steps. */
  public long total(Outcome outcome) {
    long total = 0;
    for (int step = 0; step < steps.count(); step++) {
      total += counts[index(step, outcome)];
    }
    return Math.round(counting.spans(total));
  }

  public long sizeBytes() {
    return (long) Long.BYTES * counts.length + 2L * stage.length();
  }

  @SuppressWarnings("EnumOrdinal") // An index into an array that has a slot for each constant.
  private static int index(int step, Outcome outcome) {
    return step * OUTCOMES + outcome.ordinal();
  }

  /** Counts each point in the step in which its span starts. */
  void add(Intervals intervals, SpanColumnTable spans, RowSet inRange) {
    StepCursor cursor = new StepCursor(steps, spans);
    long[] weights = counting.ofRows(spans);
    add(Outcome.COMPLETE, intervals.toRows(), inRange, cursor, weights);
    add(Outcome.NEGATIVE, intervals.negative(), inRange, cursor, weights);
    add(Outcome.MISSING_TO, intervals.missingTo(), inRange, cursor, weights);
    add(Outcome.MISSING_FROM, intervals.missingFrom(), inRange, cursor, weights);
  }

  private void add(
      Outcome outcome, RowSet rows, RowSet inRange, StepCursor cursor, long[] weights) {
    RowSet counted = rows.copy();
    counted.and(inRange);
    if (cursor.isOneStep() && weights.length == 0) {
      counts[index(cursor.of(0), outcome)] += counting.unit * counted.count();
      return;
    }
    for (int row = counted.next(0); row >= 0; row = counted.next(row + 1)) {
      int step = cursor.of(row);
      if (step != MetricSteps.NONE) {
        counts[index(step, outcome)] += counting.at(weights, row);
      }
    }
  }

  /** Adds some steps of another tally, which are also steps of this one. */
  public void add(IntervalTally other, MetricSteps taken) {
    int from = OUTCOMES * other.steps.of(taken.unixNanos(0));
    int to = OUTCOMES * steps.of(taken.unixNanos(0));
    for (int i = 0; i < OUTCOMES * taken.count(); i++) {
      counts[to + i] += other.counts[from + i];
    }
  }

  void encode(ByteOutput out) {
    for (long count : counts) {
      out.varint(count);
    }
  }

  void merge(ByteInput in) {
    for (int i = 0; i < counts.length; i++) {
      counts[i] += in.varint();
    }
  }
}
