package io.heliograph.metricstore.read;

import com.google.common.primitives.Longs;
import io.heliograph.metricstore.index.ByteKeys;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.table.SlotTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Numbers the parts of one kind that a selection uses. Each index has its own ordinals, so parts
 * are compared by their bytes. Confined to one thread.
 */
final class DistinctParts {

  /** The array header of a part, and the reference to it. */
  private static final int PART_BYTES = 24;

  private final PartKind kind;
  private final SearchBudget budget;
  private final Reservation memory;
  private final SlotTable numbers = new SlotTable();
  private final List<byte[]> parts = new ArrayList<>();
  private long partBytes;

  /**
   * @param memory is charged with the parts
   */
  DistinctParts(PartKind kind, SearchBudget budget, SearchBudget memory) {
    this.kind = kind;
    this.budget = budget;
    this.memory = new Reservation(memory);
  }

  /**
   * Replaces the ordinals of a source's parts with their numbers. It reads each part once, in
   * ascending order, because a block stores its parts in compressed pages.
   */
  void renumber(ReadSource source, int[] ordinals) {
    long[] runs = sortedRuns(ordinals);
    int[] numbered = new int[ordinals.length];
    source.inSlices(
        runs.length,
        (index, from, to) -> {
          int number = -1;
          for (int i = from; i < to; i++) {
            int ordinal = (int) (runs[i] >>> Integer.SIZE);
            if (i == from || ordinal != runs[i - 1] >>> Integer.SIZE) {
              number = add(index.part(kind, ordinal));
            }
            for (int at = (int) runs[i]; at < ordinals.length && ordinals[at] == ordinal; at++) {
              numbered[at] = number;
            }
          }
          memory.growTo(partBytes);
          budget.checkTime();
        });
    System.arraycopy(numbered, 0, ordinals, 0, ordinals.length);
  }

  /**
   * The runs of equal ordinals, each with the ordinal in the high half and its start in the low
   * half. For 7, 7, 3, 7 they are (3, 2), (7, 0) and (7, 3).
   */
  private static long[] sortedRuns(int[] ordinals) {
    long[] runs = new long[8];
    int count = 0;
    for (int i = 0; i < ordinals.length; i++) {
      if (i == 0 || ordinals[i] != ordinals[i - 1]) {
        runs = Longs.ensureCapacity(runs, count + 1, Math.min(count, ordinals.length - i));
        runs[count++] = (long) ordinals[i] << Integer.SIZE | i;
      }
    }
    Arrays.sort(runs, 0, count);
    return Arrays.copyOf(runs, count);
  }

  private int add(byte[] part) {
    int hash = ByteKeys.hash(part, 0, part.length);
    for (int slot = numbers.first(hash); numbers.isTaken(slot); slot = numbers.next(slot)) {
      if (numbers.hash(slot) == hash && Arrays.equals(parts.get(numbers.number(slot)), part)) {
        return numbers.number(slot);
      }
    }
    numbers.add(hash, parts.size());
    parts.add(part);
    partBytes += PART_BYTES + part.length;
    return parts.size() - 1;
  }

  /** The parts by number. */
  byte[][] toArray() {
    return parts.toArray(byte[][]::new);
  }
}
