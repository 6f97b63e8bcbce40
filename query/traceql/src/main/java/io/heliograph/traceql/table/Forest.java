package io.heliograph.traceql.table;

import java.util.Arrays;
import java.util.function.IntConsumer;

/** Span trees for traversal. Each row has three links, so no stack is needed. */
public final class Forest {

  private static final int NONE = -1;

  private final int[] parents;
  private final int[] firstChildren;
  private final int[] nextSiblings;
  private int firstRoot = NONE;

  private Forest(int[] parents) {
    this.parents = parents;
    this.firstChildren = new int[parents.length];
    this.nextSiblings = new int[parents.length];
    Arrays.fill(firstChildren, NONE);
    Arrays.fill(nextSiblings, NONE);
  }

  /**
   * @param parents the row of each row's parent, negative for roots; without cycles
   * @param rows the spans' rows, with siblings and roots in visiting order
   */
  static Forest of(int[] parents, int[] rows) {
    Forest forest = new Forest(parents);
    for (int position = rows.length - 1; position >= 0; position--) {
      forest.addFirst(rows[position]);
    }
    return forest;
  }

  private void addFirst(int row) {
    int parent = parents[row];
    if (parent < 0) {
      nextSiblings[row] = firstRoot;
      firstRoot = row;
    } else {
      nextSiblings[row] = firstChildren[parent];
      firstChildren[parent] = row;
    }
  }

  /** Depth first: enters each span before its descendants, and leaves it after them. */
  public void walk(IntConsumer enter, IntConsumer leave) {
    int row = firstRoot;
    while (row >= 0) {
      enter.accept(row);
      int next = firstChildren[row];
      while (next < 0 && row >= 0) {
        leave.accept(row);
        next = nextSiblings[row];
        row = parents[row];
      }
      row = next;
    }
  }
}
