package io.heliograph.metricstore.read;

import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import java.util.Arrays;
import java.util.function.IntConsumer;

/** A growing array of rows. Confined to one thread. */
final class RowList implements IntConsumer {
  private final Reservation memory;
  private int[] rows = new int[0];
  private int size;

  RowList(SearchBudget budget) {
    memory = new Reservation(budget);
  }

  @Override
  public void accept(int row) {
    if (size == rows.length) {
      int capacity = Math.max(8, 2 * size);
      memory.growTo((long) Integer.BYTES * capacity);
      rows = Arrays.copyOf(rows, capacity);
    }
    rows[size++] = row;
  }

  /**
   * Removes the rows that have no points in the range or that the read excludes, and returns the
   * rest.
   */
  int[] inRange(ReadSource source) {
    int count = size;
    size = 0;
    source.inSlices(
        count,
        (_, from, to) -> {
          for (int i = from; i < to; i++) {
            if (source.isInRange(rows[i])) {
              rows[size++] = rows[i];
            }
          }
        });
    return toArray();
  }

  int size() {
    return size;
  }

  int[] toArray() {
    return Arrays.copyOf(rows, size);
  }

  /** Replaces the rows with a copy of others. */
  void set(int[] others) {
    memory.growTo((long) Integer.BYTES * others.length);
    rows = others.clone();
    size = others.length;
  }
}
