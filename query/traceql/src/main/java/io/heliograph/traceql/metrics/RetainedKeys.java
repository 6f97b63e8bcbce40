package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.table.Quickselect;
import java.util.Arrays;

/**
 * The values of each cell as {@linkplain KeyRange#key keys}, as far as they fit in memory. A cell
 * is complete if it has as many keys as its histogram has values. Confined to one thread.
 */
final class RetainedKeys {

  private static final int CELL_BYTES = 32;
  private static final long[] EMPTY = {};

  private final MemoryTracker memory;
  private long[][] keys = {};
  private int[] counts = {};

  /** The number of keys for which arrays may still grow. */
  private long room;

  RetainedKeys(MemoryTracker memory) {
    this.memory = memory;
    this.room = ExactQuantiles.valuesMax(memory.budget());
  }

  void grow(int cellCount) {
    int before = keys.length;
    memory.take((long) CELL_BYTES * (cellCount - before));
    keys = Arrays.copyOf(keys, cellCount);
    counts = Arrays.copyOf(counts, cellCount);
    Arrays.fill(keys, before, cellCount, EMPTY);
  }

  /** Adds a key, or drops it if there is no room. */
  void add(int cell, long key) {
    if (counts[cell] < keys[cell].length || tryGrow(cell)) {
      keys[cell][counts[cell]++] = key;
    }
  }

  /** All workers together leave half of the query's memory to the rest of it. */
  private boolean tryGrow(int cell) {
    SearchBudget budget = memory.budget();
    if (room <= 0 || budget.reservedBytes() > budget.limits().memoryBytes() / 2) {
      room = 0;
      return false;
    }
    int length = keys[cell].length;
    keys[cell] = Arrays.copyOf(keys[cell], memory.grow(length, length + 1, Long.BYTES));
    room -= keys[cell].length - length;
    return true;
  }

  void merge(int cell, RetainedKeys other, int otherCell) {
    for (int i = 0; i < other.counts[otherCell]; i++) {
      add(cell, other.keys[otherCell][i]);
    }
  }

  void encode(int cell, ByteOutput out) {
    out.varint(counts[cell]);
    for (int i = 0; i < counts[cell]; i++) {
      out.u64(keys[cell][i]);
    }
  }

  void merge(int cell, ByteInput in) {
    for (int remaining = in.count(); remaining > 0; remaining--) {
      add(cell, in.u64());
    }
  }

  int count(int cell) {
    return counts[cell];
  }

  /**
   * The resolved range of a rank in a complete cell.
   *
   * @param rank from 1
   */
  KeyRange select(int cell, long rank) {
    int index = Math.toIntExact(rank - 1);
    Quickselect.select(keys[cell], counts[cell], index);
    return new KeyRange(keys[cell][index], keys[cell][index], index, 1);
  }
}
