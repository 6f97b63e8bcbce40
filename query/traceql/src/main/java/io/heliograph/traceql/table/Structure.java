package io.heliograph.traceql.table;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.storage.page.RowSet;
import java.util.Arrays;

/** The trees of a table's traces. Spans whose parent is missing are roots. */
public final class Structure {

  private final SpanColumnTable spans;
  private final SpanOrder order;
  private final int[] parents;

  Structure(SpanColumnTable spans) {
    checkState(spans.isWhole(), "structural operators need a table of complete traces");
    this.spans = spans;
    this.order = new SpanOrder(spans);
    this.parents =
        mayHaveCycles(spans.parents()) ? cutCycles(spans.parents().clone()) : spans.parents();
  }

  /** A cycle requires a span whose row does not come after its parent's. */
  private static boolean mayHaveCycles(int[] parents) {
    boolean found = false;
    for (int row = 0; row < parents.length; row++) {
      found |= parents[row] >= row;
    }
    return found;
  }

  /** Makes the earliest span of each cycle a root. */
  private int[] cutCycles(int[] parents) {
    RowSet visible = spans.visible();
    int[] walks = new int[parents.length];
    for (int first = visible.next(0); first >= 0; first = visible.next(first + 1)) {
      int walk = first + 1;
      int row = first;
      while (row >= 0 && walks[row] == 0) {
        walks[row] = walk;
        row = parents[row];
      }
      if (row >= 0 && walks[row] == walk) {
        parents[earliest(parents, row)] = -1;
      }
    }
    return parents;
  }

  /** Returns the earliest span of the cycle that contains {@code member}. */
  private int earliest(int[] parents, int member) {
    int earliest = member;
    for (int row = parents[member]; row != member; row = parents[row]) {
      earliest = order.compare(row, earliest) < 0 ? row : earliest;
    }
    return earliest;
  }

  /** The row of each visible row's parent, negative for roots. */
  public int[] parents() {
    return parents;
  }

  public Forest forest() {
    return Forest.of(parents, rows(spans.visible()));
  }

  static int[] rows(RowSet set) {
    int[] rows = new int[set.count()];
    int next = 0;
    for (int row = set.next(0); row >= 0; row = set.next(row + 1)) {
      rows[next++] = row;
    }
    return rows;
  }

  /** How many children each span has. */
  long[] childCounts() {
    long[] counts = new long[parents.length];
    RowSet visible = spans.visible();
    for (int row = visible.next(0); row >= 0; row = visible.next(row + 1)) {
      if (parents[row] >= 0) {
        counts[parents[row]]++;
      }
    }
    return counts;
  }

  /**
   * Nested set numbers: the numbers of a span's descendants lie between its left and right numbers.
   * All trees of a trace are numbered together.
   *
   * @param lefts each row's left number, starting at 1
   * @param rights each row's right number
   */
  @SuppressWarnings("ArrayRecordComponent")
  record NestedSets(long[] lefts, long[] rights) {}

  NestedSets nestedSets() {
    int size = parents.length;
    NestedSets sets = new NestedSets(new long[size], new long[size]);
    int[] rows = rows(spans.visible());
    int from = 0;
    for (int trace = 0; trace < spans.traceCount(); trace++) {
      int to = from;
      while (to < rows.length && rows[to] < spans.firstRow(trace + 1)) {
        to++;
      }
      int[] sorted = order.sorted(Arrays.copyOfRange(rows, from, to));
      number(Forest.of(parents, sorted), sets);
      from = to;
    }
    return sets;
  }

  /** Numbers the spans of a trace. */
  private void number(Forest trace, NestedSets sets) {
    long[] last = {0};
    trace.walk(row -> sets.lefts[row] = ++last[0], row -> sets.rights[row] = ++last[0]);
  }
}
