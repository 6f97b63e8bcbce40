package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.aggregate.GroupNumbers;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The values that a pass finds in the ranges of a {@link PassPlan}. A range has either all its keys
 * or, for each of its slots, their number, minimum and maximum. Values outside the ranges are only
 * counted, and cells that the plan lacks are ignored. Confined to one thread.
 */
final class RangeValues implements CellValues {

  private static final int ARRAY_BYTES = 16;

  /* The elements of a slot. */
  private static final int COUNT = 0;
  private static final int MIN = 1;
  private static final int MAX = 2;
  private static final int SLOT_LENGTH = 3;

  private static final long[] EMPTY = {};

  private final PassPlan plan;
  private final Counting counting;
  private final MemoryTracker memory;

  /** The number of values at each {@link PassPlan#position}, at that position plus the cell. */
  private final long[] counts;

  /** By range: its slots, if it is subdivided. */
  private final long[][] contents;

  /** By range: its keys, if it is collected and has any. */
  private final @Nullable CollectedKeys[] collected;

  RangeValues(PassPlan plan, Counting counting, MemoryTracker memory) {
    this.counting = counting;
    this.plan = plan;
    this.memory = memory;
    memory.take(Long.BYTES * (4L * plan.rangeCount() + plan.cellCount()));
    counts = new long[2 * plan.rangeCount() + plan.cellCount()];
    contents = new long[plan.rangeCount()][];
    Arrays.fill(contents, EMPTY);
    collected = new CollectedKeys[plan.rangeCount()];
  }

  @Override
  public void grow(int cellCount) {}

  @Override
  public void add(GroupNumbers groups, int[] cells, double[] values, long[] weights) {
    int[] groupOfSpan = groups.groups();
    int size = groups.size();
    for (int span = 0; span < size; span++) {
      int cell = cells[groupOfSpan[span]];
      if (isPlanned(cell) && !Double.isNaN(values[span])) {
        long key = KeyRange.key(values[span]);
        int position = plan.position(cell, key);
        long weight = weights.length == 0 ? counting.unit : weights[groups.row(span)];
        if ((position & 1) == 0) {
          counts[position + cell] += weight;
        } else {
          addKey(cell, position >> 1, key, weight);
        }
      }
    }
  }

  private boolean isPlanned(int cell) {
    return cell != NO_CELL && cell < plan.cellCount();
  }

  private static int inside(int cell, int range) {
    return 2 * range + 1 + cell;
  }

  private void addKey(int cell, int range, long key, long weight) {
    if (plan.slotCount(range) == PassPlan.COLLECTED) {
      counts[inside(cell, range)] += weight;
      keys(range).add(key, weight);
    } else {
      addToSlot(cell, range, weight, key, key);
    }
  }

  private CollectedKeys keys(int range) {
    CollectedKeys keys = collected[range];
    if (keys == null) {
      keys = new CollectedKeys(counting, memory);
      collected[range] = keys;
    }
    return keys;
  }

  private void addToSlot(int cell, int range, long count, long min, long max) {
    long[] slots = withLength(range, SLOT_LENGTH * plan.slotCount(range));
    int at = SLOT_LENGTH * plan.slot(range, min);
    boolean isFirst = slots[at + COUNT] == 0;
    slots[at + COUNT] += count;
    slots[at + MIN] = isFirst ? min : Math.min(slots[at + MIN], min);
    slots[at + MAX] = isFirst ? max : Math.max(slots[at + MAX], max);
    counts[inside(cell, range)] += count;
  }

  private long[] withLength(int range, int needed) {
    long[] content = contents[range];
    if (content.length < needed) {
      memory.take(content.length == 0 ? ARRAY_BYTES : 0);
      content = Arrays.copyOf(content, memory.grow(content.length, needed, Long.BYTES));
      contents[range] = content;
    }
    return content;
  }

  /** Receives a slot, or a single key as a slot of its own. */
  private interface Entries {
    void accept(long count, long min, long max);
  }

  private void forEach(int range, Entries entries) {
    CollectedKeys keys = collected[range];
    for (int i = 0; keys != null && i < keys.size(); i++) {
      entries.accept(keys.weight(i), keys.key(i), keys.key(i));
    }
    long[] content = contents[range];
    for (int at = 0; at + SLOT_LENGTH <= content.length; at += SLOT_LENGTH) {
      if (content[at + COUNT] > 0) {
        entries.accept(content[at + COUNT], content[at + MIN], content[at + MAX]);
      }
    }
  }

  private Entries adding(int cell, int range) {
    return plan.slotCount(range) == PassPlan.COLLECTED
        ? (weight, key, _) -> addKey(cell, range, key, weight)
        : (count, min, max) -> addToSlot(cell, range, count, min, max);
  }

  /** Planned cells have the same numbers in all instances. */
  @Override
  public void merge(int cell, CellValues other, int otherCell) {
    if (!isPlanned(cell)) {
      return;
    }
    RangeValues theirs = (RangeValues) other;
    int end = plan.firstRange(cell + 1);
    for (int range = plan.firstRange(cell); range < end; range++) {
      counts[2 * range + cell] += theirs.counts[2 * range + cell];
      theirs.forEach(range, adding(cell, range));
    }
    counts[2 * end + cell] += theirs.counts[2 * end + cell];
  }

  @Override
  public void encode(int cell, ByteOutput out) {
    if (!isPlanned(cell)) {
      return;
    }
    int end = plan.firstRange(cell + 1);
    for (int range = plan.firstRange(cell); range < end; range++) {
      out.varint(counts[2 * range + cell]);
      long low = plan.low(range);
      forEach(
          range,
          (count, min, max) -> {
            out.varint(count);
            out.varint(min - low);
            if (count > counting.unit) {
              out.varint(max - min);
            }
          });
      out.varint(0);
    }
    out.varint(counts[2 * end + cell]);
  }

  @Override
  public void merge(int cell, ByteInput in) {
    if (!isPlanned(cell)) {
      return;
    }
    int end = plan.firstRange(cell + 1);
    for (int range = plan.firstRange(cell); range < end; range++) {
      counts[2 * range + cell] += in.varint();
      Entries entries = adding(cell, range);
      for (long count = in.varint(); count != 0; count = in.varint()) {
        long min = plan.low(range) + in.varint();
        entries.accept(count, min, count > counting.unit ? min + in.varint() : min);
      }
    }
    counts[2 * end + cell] += in.varint();
  }

  /**
   * Whether the pass found as many values of a cell as the previous one: in all, and below and in
   * each range.
   *
   * @param planned the cell's ranges
   */
  boolean hasCounts(int cell, Iterable<KeyRange> planned, long total) {
    int at = 2 * plan.firstRange(cell) + cell;
    long below = counts[at++];
    for (KeyRange range : planned) {
      if (below != range.below() || counts[at] != range.count()) {
        return false;
      }
      below += counts[at++];
      below += counts[at++];
    }
    return below == total;
  }

  /** Returns the smallest known part of a planned range that holds the value of a rank. */
  KeyRange narrow(int cell, KeyRange planned, long rank) {
    int range = plan.position(cell, planned.low()) >> 1;
    long[] content = contents[range];
    if (plan.slotCount(range) == PassPlan.COLLECTED) {
      long key = keys(range).select(rank - planned.below());
      return new KeyRange(key, key, rank - 1, 1);
    }
    long below = planned.below();
    int at = 0;
    for (; below + content[at + COUNT] < rank; at += SLOT_LENGTH) {
      below += content[at + COUNT];
    }
    return new KeyRange(content[at + MIN], content[at + MAX], below, content[at + COUNT]);
  }
}
