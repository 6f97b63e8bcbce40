package io.heliograph.storage.rollup;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** Divides the rows of a page by their time. */
final class TimeGroups {

  /** Receives the rows of one group, and their earliest and latest time. */
  interface Visitor {
    void visit(long group, RowSet rows, long firstUnixNanos, long lastUnixNanos);
  }

  /** The rows of a group, as a list that is linked from the last row to the first. */
  private static final class Group {
    private int lastRow = -1;
    private long firstUnixNanos = Long.MAX_VALUE;
    private long lastUnixNanos = Long.MIN_VALUE;
  }

  private TimeGroups() {}

  /**
   * Visits the non-empty groups in ascending order.
   *
   * @param groupOfTime the times of each group must be adjacent
   */
  static void forEach(
      RowSet rows, LongColumn column, LongUnaryOperator groupOfTime, Visitor visitor) {
    long[] times = column.toArray();
    int[] previousRows = new int[times.length];
    SortedMap<Long, Group> groups = new TreeMap<>();
    Group group = new Group();
    long current = 0;
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      long time = times[row];
      if (time < group.firstUnixNanos || time > group.lastUnixNanos) {
        // Ascending times extend the same group with every row.
        long number = groupOfTime.applyAsLong(time);
        if (group.lastRow < 0 || number != current) {
          group = groups.computeIfAbsent(number, _ -> new Group());
          current = number;
        }
        group.firstUnixNanos = Math.min(group.firstUnixNanos, time);
        group.lastUnixNanos = Math.max(group.lastUnixNanos, time);
      }
      previousRows[row] = group.lastRow;
      group.lastRow = row;
    }
    groups.forEach((number, each) -> {
      RowSet members = RowSet.none(times.length);
      for (int row = each.lastRow; row >= 0; row = previousRows[row]) {
        members.add(row);
      }
      visitor.visit(number, members, each.firstUnixNanos, each.lastUnixNanos);
    });
  }
}
