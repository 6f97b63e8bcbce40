package io.heliograph.logql.metric;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The partial result of one series: an aggregate for each {@linkplain SliceCursor slice} that has
 * lines, sorted by time. Confined to one thread at a time.
 */
final class SeriesSlices {

  private long[] slices = new long[2];
  private PartialAggregate[] aggregates = new PartialAggregate[2];
  private int size;

  /** The index that was used last; consecutive lines mostly share it. */
  private int recent;

  int size() {
    return size;
  }

  long slice(int index) {
    return slices[index];
  }

  PartialAggregate aggregate(int index) {
    return aggregates[index];
  }

  /** The aggregate of a slice; null if it has none. */
  @Nullable PartialAggregate find(long slice) {
    if (size == 0 || slices[recent] != slice) {
      int index = Arrays.binarySearch(slices, 0, size, slice);
      if (index < 0) {
        return null;
      }
      recent = index;
    }
    return aggregates[recent];
  }

  /** Adds a slice that is not present. Pages come roughly in time order, so few slices move. */
  void insert(long slice, PartialAggregate aggregate) {
    if (size == slices.length) {
      slices = Arrays.copyOf(slices, size + size / 2);
      aggregates = Arrays.copyOf(aggregates, slices.length);
    }
    recent = -Arrays.binarySearch(slices, 0, size, slice) - 1;
    System.arraycopy(slices, recent, slices, recent + 1, size - recent);
    System.arraycopy(aggregates, recent, aggregates, recent + 1, size - recent);
    slices[recent] = slice;
    aggregates[recent] = aggregate;
    size++;
  }

  /** Adds the lines of another partial result, which must not be used afterwards. */
  SeriesSlices merge(SeriesSlices other) {
    long[] mergedSlices = new long[Math.max(2, size + other.size)];
    PartialAggregate[] merged = new PartialAggregate[mergedSlices.length];
    int count = 0;
    int mine = 0;
    int theirs = 0;
    while (mine < size || theirs < other.size) {
      boolean takesMine =
          theirs == other.size || (mine < size && slices[mine] <= other.slices[theirs]);
      long slice = takesMine ? slices[mine] : other.slices[theirs];
      PartialAggregate aggregate = takesMine ? aggregates[mine++] : other.aggregates[theirs++];
      if (count > 0 && mergedSlices[count - 1] == slice) {
        merged[count - 1].merge(aggregate);
      } else {
        mergedSlices[count] = slice;
        merged[count++] = aggregate;
      }
    }
    slices = mergedSlices;
    aggregates = merged;
    size = count;
    return this;
  }
}
