package io.heliograph.query.trace.analysis;

import io.heliograph.tracestore.tree.SpanParents;
import io.heliograph.tracestore.tree.TraceTree;
import java.util.Arrays;

/**
 * The critical path: the spans that a trace waited for, from its start to its end. Confined to one
 * thread.
 *
 * <p>It is found by going back from the end. Rows and times are taken from the trace's skeleton,
 * placeholders for missing parents included. The UI goes by the same rules:
 *
 * <ol>
 *   <li>The path ends with the span that ended last.
 *   <li>A span waits for its children. Going back in it, time is its own until the last of them had
 *       ended. The path goes on in that child, from its end to its start, and from there in the
 *       span again; children that were still under way then don't matter. Time before the first
 *       child is the span's own.
 *   <li>Nobody waited for a child that ended after its parent, but for one of which at least half
 *       lies before the parent's end: clocks differ, and only a little. It counts up to there.
 *   <li>From a span's start the path goes on in its parent. Ancestors that started no earlier are
 *       passed over.
 *   <li>If there is none, as where there are several roots, the path goes on in the span that ended
 *       last of all that started earlier.
 *   <li>If the span in which the path goes on had ended by then, the one after it was waited for
 *       since: a message in a queue for its receiver.
 *   <li>Of spans that ended together the one counts as last that started first, and then the one
 *       whose row is first.
 * </ol>
 *
 * <p>Times are as they were sent: clocks are not set right. Links say nothing of waiting.
 */
final class CriticalPath {

  /** Bytes of memory that a row takes. */
  static final int ROW_BYTES = 7 * Integer.BYTES;

  private static final int NONE = SpanParents.ABSENT;

  /** Is shown the parts of the path, the last one first, each ending where the next begins. */
  @FunctionalInterface
  interface Visitor {
    void part(int row, long from, long to);
  }

  private final TraceTree tree;
  private final Visitor visitor;
  private final int[] rowsByEnd;

  /** By row. Ancestors that the path passed over are left out. */
  private final int[] parents;

  /** By row: the last to end of the children that it waited for, without those gone by. */
  private final int[] children;

  /** By row: the child of the same parent that ended before. */
  private final int[] siblings;

  /** How many of {@link #rowsByEnd} started too late for the rest of the path. */
  private int tooLate;

  /** Where the path has come to, and the row that it came through. */
  private long time;

  private int later;

  private CriticalPath(TraceTree tree, Visitor visitor) {
    this.tree = tree;
    this.visitor = visitor;
    this.rowsByEnd = tree.rowsByEnd();
    this.parents = parents(tree);
    this.children = filled(parents.length);
    this.siblings = filled(parents.length);
  }

  /** Shows the path of a trace that has a span; no part of it if the trace took no time. */
  static void walk(TraceTree tree, Visitor visitor) {
    CriticalPath path = new CriticalPath(tree, visitor);
    path.linkChildren();
    path.walk();
  }

  private static int[] filled(int size) {
    int[] rows = new int[size];
    Arrays.fill(rows, NONE);
    return rows;
  }

  private static int[] parents(TraceTree tree) {
    int[] rowOf = new int[tree.rowCount()];
    int[] parents = new int[tree.rowCount()];
    for (int row = 0; row < parents.length; row++) {
      int node = tree.node(row);
      int parent = tree.parent(node);
      rowOf[node] = row;
      parents[row] = parent == NONE ? NONE : rowOf[parent];
    }
    return parents;
  }

  private long start(int row) {
    return tree.start(tree.node(row));
  }

  private long end(int row) {
    return tree.end(tree.node(row));
  }

  private void linkChildren() {
    for (int place = rowsByEnd.length - 1; place >= 0; place--) {
      int row = rowsByEnd[place];
      int parent = parents[row];
      if (parent != NONE && isWaitedFor(row, parent)) {
        siblings[row] = children[parent];
        children[parent] = row;
      }
    }
  }

  private boolean isWaitedFor(int child, int parent) {
    long after = end(child) - end(parent);
    return after <= 0 || end(parent) - start(child) >= after;
  }

  private void walk() {
    later = rowsByEnd[0];
    time = end(later);
    for (int row = endedLast(); row != NONE; row = endedLast()) {
      while (row != NONE) {
        row = goBackIn(row);
      }
    }
  }

  /** Of the spans that started before the time reached, the one that ended last. */
  private int endedLast() {
    while (tooLate < rowsByEnd.length && start(rowsByEnd[tooLate]) >= time) {
      tooLate++;
    }
    return tooLate < rowsByEnd.length ? rowsByEnd[tooLate] : NONE;
  }

  /** Goes back in a span, and returns where the path goes on from there. */
  private int goBackIn(int row) {
    goTo(end(row), later);
    int child = nextChild(row);
    if (child != NONE) {
      goTo(end(child), row);
      return child;
    }
    goTo(start(row), row);
    later = row;
    return startedBefore(row);
  }

  /** Goes back to a time, if it is earlier, that the trace waited for a span from. */
  private void goTo(long earlier, int row) {
    if (earlier < time) {
      visitor.part(row, earlier, time);
      time = earlier;
    }
  }

  /** The last to end of a row's children that had ended by now, and after the row's start. */
  private int nextChild(int row) {
    long end = end(row);
    int child = children[row];
    while (child != NONE && (Math.min(end(child), end) > time || start(child) >= time)) {
      child = siblings[child];
    }
    boolean isOfUse = child != NONE && Math.min(end(child), end) > start(row);
    children[row] = isOfUse ? siblings[child] : NONE;
    return isOfUse ? child : NONE;
  }

  /** The nearest ancestor that started before the time come to. */
  private int startedBefore(int row) {
    int found = parents[row];
    while (found != NONE && start(found) >= time) {
      found = parents[found];
    }
    int passed = row;
    while (passed != found) {
      int next = parents[passed];
      parents[passed] = found;
      passed = next;
    }
    return found;
  }
}
