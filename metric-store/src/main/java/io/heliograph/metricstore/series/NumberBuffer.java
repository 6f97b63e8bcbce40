package io.heliograph.metricstore.series;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;

/**
 * A reusable buffer for the points of one gauge or sum series at a time, which decoders write to
 * directly. It holds only regular series: one start time, and at most one point per millisecond, in
 * order. Consecutive series with equal times share one array of them. Confined to one thread.
 */
public final class NumberBuffer {

  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int NO_RECORDED_VALUE = 1;

  private final long noValueBits;
  private long[] bits = new long[0];
  private double[] values = new double[0];
  private int size;
  private long startUnixNanos;
  private boolean hasOneStart;

  /** The previous series' timestamps, overwritten from the first difference onwards. */
  private long[] nanos = new long[0];

  /** The times of the last finished series; valid for {@link #nanos} unless that has changed. */
  private long[] millis = new long[0];

  private boolean haveTimesChanged;
  private boolean isOrdered = true;

  /**
   * @param noValue the value for points with the flag "no recorded value"
   */
  public NumberBuffer(double noValue) {
    this.noValueBits = Double.doubleToRawLongBits(noValue);
  }

  /** Begins the next series. */
  public void clear() {
    size = 0;
    startUnixNanos = 0;
    hasOneStart = true;
  }

  public int size() {
    return size;
  }

  /** Makes room for more values, and returns the array for their bits, from {@link #size} on. */
  public long[] reserve(int count) {
    if (size + count > bits.length) {
      int capacity = Math.max(size + count, 2 * bits.length);
      bits = Arrays.copyOf(bits, capacity);
      nanos = Arrays.copyOf(nanos, capacity);
    }
    return bits;
  }

  /**
   * Appends the points {@code times[from, to)}, whose values were written to the array of {@link
   * #reserve}.
   *
   * @param areIntegers whether the values are integers, not the bits of doubles
   */
  public void commit(long[] times, int from, int to, long startNanos, boolean areIntegers) {
    int end = size + to - from;
    for (int i = size; areIntegers && i < end; i++) {
      bits[i] = Double.doubleToRawLongBits((double) bits[i]);
    }
    if (haveTimesChanged || !Arrays.equals(nanos, size, end, times, from, to)) {
      System.arraycopy(times, from, nanos, size, to - from);
      haveTimesChanged = true;
    }
    hasOneStart &= size == 0 || startNanos == startUnixNanos;
    startUnixNanos = startNanos;
    size = end;
  }

  /** Appends decoded points. */
  public void add(SeriesPoints points) {
    add(points, 0, points.size());
  }

  /** Appends the points {@code [from, to)}. */
  public void add(SeriesPoints points, int from, int to) {
    if (from == to) {
      return;
    }
    long[] target = reserve(to - from);
    long start = points.startUnixNanos(from);
    for (int point = from; point < to; point++) {
      hasOneStart &= points.startUnixNanos(point) == start;
      target[size + point - from] =
          (points.flags(point) & NO_RECORDED_VALUE) != 0
              ? noValueBits
              : Double.doubleToRawLongBits(points.value(point));
    }
    commit(points.times(), from, to, start, false);
  }

  /** Ends the series, and returns whether it is regular; if not, it has to be read as points. */
  public boolean finish() {
    if (!hasOneStart) {
      return false;
    }
    if (haveTimesChanged || size != millis.length) {
      convertTimes();
    }
    if (values.length < size) {
      values = new double[bits.length];
    }
    MemorySegment.copy(MemorySegment.ofArray(bits), ValueLayout.JAVA_DOUBLE, 0, values, 0, size);
    return isOrdered;
  }

  private void convertTimes() {
    millis = new long[size];
    long previous = Long.MIN_VALUE;
    boolean isAscending = true;
    for (int i = 0; i < size; i++) {
      long time = nanos[i] / NANOS_PER_MILLI;
      isAscending &= time > previous;
      millis[i] = time;
      previous = time;
    }
    isOrdered = isAscending;
    haveTimesChanged = false;
  }

  /** The times of the finished series. The array never changes, and must not be changed. */
  public long[] unixMillis() {
    return millis;
  }

  /** The first {@link #size} elements are the finished series' values, until the next series. */
  public double[] values() {
    return values;
  }

  /** The start time of all points of the finished series; 0 if none was sent. */
  public long startUnixMillis() {
    return startUnixNanos / NANOS_PER_MILLI;
  }
}
