package io.heliograph.query.promql.sample;

import com.carrotsearch.hppc.sorting.IndirectSort;
import com.google.common.primitives.Ints;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The timestamps and counter start times of samples, in Unix milliseconds. Confined to one thread.
 */
final class SampleTimes {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private long[] times = new long[0];
  private long[] starts = new long[0];
  private int size;

  /** The index of the first sample of each exporter after the first. */
  private int[] senders = new int[0];

  int size() {
    return size;
  }

  /** Samples added from now on are another exporter's. */
  void begin() {
    if (size > 0) {
      senders = Ints.concat(senders, new int[] {size});
    }
  }

  /** The number of the exporter that a sample is from. */
  int sender(int sample) {
    int found = Arrays.binarySearch(senders, sample);
    return found < 0 ? -found - 1 : found + 1;
  }

  long time(int sample) {
    return times[sample];
  }

  long start(int sample) {
    return starts[sample];
  }

  /** Whether all samples have one exporter and one start time. */
  boolean areUniform() {
    return senders.length == 0 && (size == 0 || hasOneStart());
  }

  void add(long time, long start) {
    reserve(size + 1);
    times[size] = time;
    starts[size++] = start;
  }

  void add(SeriesPoints points) {
    reserve(size + points.size());
    long startNanos = 0;
    long start = 0;
    for (int point = 0; point < points.size(); point++) {
      times[size + point] = points.timeUnixNanos(point) / NANOS_PER_MILLI;
      if (points.startUnixNanos(point) != startNanos) {
        startNanos = points.startUnixNanos(point);
        start = startNanos / NANOS_PER_MILLI;
      }
      starts[size + point] = start;
    }
    size += points.size();
  }

  private void reserve(int minCapacity) {
    if (minCapacity > times.length) {
      int capacity = Math.max(minCapacity, 2 * times.length);
      times = Arrays.copyOf(times, capacity);
      starts = Arrays.copyOf(starts, capacity);
    }
  }

  boolean hasOneStart() {
    for (int i = 1; i < size; i++) {
      if (starts[i] != starts[0]) {
        return false;
      }
    }
    return size > 0;
  }

  boolean isInOrder() {
    for (int i = 1; i < size; i++) {
      if (times[i - 1] >= times[i]) {
        return false;
      }
    }
    return true;
  }

  /** The sample indexes in time order. */
  int[] sorted() {
    return IndirectSort.mergesort(0, size, (a, b) -> Long.compare(times[a], times[b]));
  }

  /**
   * Keeps only the last index of each timestamp.
   *
   * @param sorted indexes in time order
   */
  int[] distinct(int[] sorted) {
    return IntStream.range(0, sorted.length)
        .filter(i -> i + 1 == sorted.length || times[sorted[i]] != times[sorted[i + 1]])
        .map(i -> sorted[i])
        .toArray();
  }

  long[] times() {
    return size == times.length ? times : Arrays.copyOf(times, size);
  }

  long[] starts() {
    return size == starts.length ? starts : Arrays.copyOf(starts, size);
  }
}
