package io.heliograph.metricstore.series;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.metricstore.series.PointShape.Presence;
import io.heliograph.wire.metric.HistogramFlags;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The points of one series, as columns.
 *
 * <p>Accessors return shared arrays, which must not be modified. Doubles keep all their bits; the
 * {@code ...Bits} accessors also preserve NaN payloads. Optional fields have a {@code has...}
 * accessor, and are 0 when absent.
 *
 * <p>Immutable once built by {@link Builder}.
 */
public final class SeriesPoints {

  static final byte[] NO_EXEMPLARS = new byte[0];
  private static final long[] EMPTY_LIST = new long[0];

  private final PointShape shape;
  private final int size;
  private final long[] times;
  private final long[] starts;
  private final int[] flags;
  private final long[][] scalars;
  private final long[][][] lists;
  private final byte @Nullable [][] exemplars;

  private SeriesPoints(Builder from) {
    shape = from.shape;
    size = from.size;
    times = from.times;
    starts = from.starts;
    flags = from.flags;
    scalars = from.scalars;
    lists = from.lists;
    exemplars = from.exemplars;
  }

  /** Wraps complete columns that are in time order. The arrays are not copied. */
  public static SeriesPoints of(
      PointShape shape,
      long[] times,
      long[] starts,
      int[] flags,
      long[][] scalars,
      long[][][] lists) {
    return new SeriesPoints(new Builder(shape, times, starts, flags, scalars, lists));
  }

  public PointShape shape() {
    return shape;
  }

  public int size() {
    return size;
  }

  public long timeUnixNanos(int point) {
    return times[point];
  }

  /** The start time; 0 if none was sent. */
  public long startUnixNanos(int point) {
    return starts[point];
  }

  /** OTLP's data point flags, unsigned; bit 0: no recorded value. */
  public int flags(int point) {
    return flags[point];
  }

  /** Whether the point has a recorded value, which may be a histogram with float counts. */
  public boolean hasValue(int point) {
    boolean isHistogram =
        shape == PointShape.HISTOGRAM || shape == PointShape.EXPONENTIAL_HISTOGRAM;
    return isHistogram ? HistogramFlags.hasValue(flags[point]) : (flags[point] & 1) == 0;
  }

  /** The timestamps of all points. Only the first {@link #size()} elements are valid. */
  public long[] times() {
    return times;
  }

  /** A scalar column; see {@link PointShape}. Only the first {@link #size()} elements are valid. */
  public long[] scalars(int scalar) {
    return scalars[scalar];
  }

  public long scalar(int scalar, int point) {
    return scalars[scalar][point];
  }

  /** A list of a point, see {@link PointShape}. */
  public long[] list(int list, int point) {
    return lists[list][point];
  }

  private boolean has(int presence, int point) {
    return (scalars[0][point] & presence) != 0;
  }

  /** Numbers: whether the value was sent as a double. */
  public boolean isDouble(int point) {
    assert shape == PointShape.NUMBER;
    return has(Presence.DOUBLE, point);
  }

  /** Numbers: whether the value was sent as an integer. */
  public boolean isInt(int point) {
    assert shape == PointShape.NUMBER;
    return has(Presence.INT, point);
  }

  /** Numbers: the integer, or the bits of the double; 0 if there is no value. */
  public long valueBits(int point) {
    assert shape == PointShape.NUMBER;
    return scalars[1][point];
  }

  /** Numbers: the value as a double; integers are rounded to the nearest one. */
  public double value(int point) {
    return isInt(point) ? (double) scalars[1][point] : Double.longBitsToDouble(scalars[1][point]);
  }

  /** Histograms and summaries: the count, unsigned; see also {@link HistogramFlags#count}. */
  public long count(int point) {
    return scalars[1][point];
  }

  /** Histograms: whether a sum was sent. Summaries always have one. */
  public boolean hasSum(int point) {
    return shape == PointShape.SUMMARY || has(Presence.SUM, point);
  }

  public double sum(int point) {
    return Double.longBitsToDouble(scalars[2][point]);
  }

  public boolean hasMin(int point) {
    return has(Presence.MIN, point);
  }

  public double min(int point) {
    return Double.longBitsToDouble(scalars[3][point]);
  }

  public double max(int point) {
    return Double.longBitsToDouble(scalars[4][point]);
  }

  /** Histograms: upper bounds, as bits of doubles. Summaries: quantiles, as bits of doubles. */
  public long[] boundaryBits(int point) {
    assert shape.lists().getFirst() == PointShape.ListKind.BOUNDARIES;
    return lists[0][point];
  }

  /** Histograms: counts of the buckets, unsigned. */
  public long[] bucketCounts(int point) {
    assert shape == PointShape.HISTOGRAM;
    return lists[1][point];
  }

  /** Summaries: a value for each quantile, as bits of doubles. */
  public long[] quantileValueBits(int point) {
    assert shape == PointShape.SUMMARY;
    return lists[1][point];
  }

  public int scale(int point) {
    return (int) scalars[5][point];
  }

  public long zeroCount(int point) {
    return scalars[6][point];
  }

  public double zeroThreshold(int point) {
    return Double.longBitsToDouble(scalars[7][point]);
  }

  public boolean hasPositive(int point) {
    return has(Presence.POSITIVE, point);
  }

  public int positiveOffset(int point) {
    return (int) scalars[8][point];
  }

  public boolean hasNegative(int point) {
    return has(Presence.NEGATIVE, point);
  }

  public int negativeOffset(int point) {
    return (int) scalars[9][point];
  }

  public long[] positiveCounts(int point) {
    assert shape == PointShape.EXPONENTIAL_HISTOGRAM;
    return lists[0][point];
  }

  public long[] negativeCounts(int point) {
    assert shape == PointShape.EXPONENTIAL_HISTOGRAM;
    return lists[1][point];
  }

  /** The bucket index at which each point's list starts; 0 except in exponential histograms. */
  public long[] offsets(int list) {
    return shape == PointShape.EXPONENTIAL_HISTOGRAM ? scalars[8 + list] : new long[size];
  }

  /** Whether any point carries exemplars. */
  public boolean hasExemplars() {
    return exemplars != null;
  }

  /**
   * The exemplars of a point, in the order sent, each as a varint length and OTLP bytes. Empty if
   * there are none.
   */
  public byte[] exemplars(int point) {
    return exemplars == null ? NO_EXEMPLARS : exemplars[point];
  }

  /** The index of the first point at or after {@code timeUnixNanos}; points are in time order. */
  public int indexOf(long timeUnixNanos) {
    int found = Arrays.binarySearch(times, 0, size, timeUnixNanos);
    return found < 0 ? -found - 1 : found;
  }

  /** Merges runs of points in time order. For equal timestamps, the last run wins. */
  public static SeriesPoints join(PointShape shape, List<SeriesPoints> pieces) {
    if (pieces.size() == 1) {
      return pieces.getFirst();
    }
    Builder all = new Builder(shape, pieces.stream().mapToInt(SeriesPoints::size).sum());
    pieces.forEach(piece -> all.copy(piece, 0, piece.size()));
    return all.build();
  }

  /** The points {@code [from, to)}. */
  public SeriesPoints slice(int from, int to) {
    if (from == 0 && to == size) {
      return this;
    }
    Builder builder = new Builder(shape, to - from);
    builder.copy(this, from, to);
    return new SeriesPoints(builder);
  }

  /** Whether the points {@code [from, to)} are in time order, without equal times. */
  private boolean isOrderedFrom(int from, int to) {
    for (int i = from + 1; i < to; i++) {
      if (times[i - 1] >= times[i]) {
        return false;
      }
    }
    return true;
  }

  /** The approximate memory of the columns. */
  public long sizeBytes() {
    long bytes = (long) size * (20 + 8L * scalars.length);
    for (long[][] list : lists) {
      for (int i = 0; i < size; i++) {
        bytes += 24 + 8L * list[i].length;
      }
    }
    for (int i = 0; exemplars != null && i < size; i++) {
      bytes += exemplars[i].length;
    }
    return bytes;
  }

  /**
   * Collects points. For equal timestamps the last point wins, unless one is a {@linkplain
   * Presence#SHARE share}, in which case they are summed. Confined to one thread.
   */
  public static final class Builder {

    private final PointShape shape;
    private int size;
    private long[] times;
    private long[] starts;
    private int[] flags;
    private final long[][] scalars;
    private final long[][][] lists;
    private byte @Nullable [][] exemplars;
    private boolean isOrdered = true;

    public Builder(PointShape shape, int capacity) {
      this.shape = shape;
      int length = Math.max(capacity, 4);
      times = new long[length];
      starts = new long[length];
      flags = new int[length];
      // The JVM allocates two dimensions at once in a slow call, and a read does so per series.
      scalars = new long[shape.scalarCount()][];
      Arrays.setAll(scalars, _ -> new long[length]);
      lists = new long[shape.lists().size()][][];
      Arrays.setAll(lists, _ -> new long[length][]);
    }

    private Builder(
        PointShape shape,
        long[] times,
        long[] starts,
        int[] flags,
        long[][] scalars,
        long[][][] lists) {
      this.shape = shape;
      this.size = times.length;
      this.times = times;
      this.starts = starts;
      this.flags = flags;
      this.scalars = scalars;
      this.lists = lists;
    }

    public PointShape shape() {
      return shape;
    }

    /** Begins a point; fields that are not set stay 0 or empty. */
    public Builder point(long timeUnixNanos, long startUnixNanos, int pointFlags) {
      if (size == times.length) {
        grow(size * 2);
      }
      isOrdered &= size == 0 || times[size - 1] < timeUnixNanos;
      times[size] = timeUnixNanos;
      starts[size] = startUnixNanos;
      flags[size] = pointFlags;
      for (long[][] list : lists) {
        list[size] = EMPTY_LIST;
      }
      if (exemplars != null) {
        exemplars[size] = NO_EXEMPLARS;
      }
      size++;
      return this;
    }

    /** Sets a scalar of the last point. */
    public Builder scalar(int scalar, long bits) {
      scalars[scalar][size - 1] = bits;
      return this;
    }

    /** Marks the last point as a {@link Presence#SHARE}. Call this after setting its fields. */
    public void share() {
      scalars[0][size - 1] |= Presence.SHARE;
    }

    /** Changes the time of the last point. */
    public void moveTo(long timeUnixNanos) {
      times[size - 1] = timeUnixNanos;
      isOrdered &= size == 1 || times[size - 2] < timeUnixNanos;
    }

    /** Sets a list of the last point. The array is not copied. */
    public Builder list(int list, long[] values) {
      lists[list][size - 1] = values;
      return this;
    }

    /** Sets the exemplars of the last point. The array is not copied. */
    public Builder exemplars(byte[] encoded) {
      exemplars(size - 1, encoded);
      return this;
    }

    /** Sets the exemplars of the point at {@code time}, if there is one; points are in order. */
    public void exemplarsAt(long time, byte[] encoded) {
      int point = Arrays.binarySearch(times, 0, size, time);
      if (point >= 0) {
        exemplars(point, encoded);
      }
    }

    private void exemplars(int point, byte[] encoded) {
      if (encoded.length == 0 && exemplars == null) {
        return;
      }
      exemplars()[point] = encoded;
    }

    /** Appends the points {@code [from, to)} of {@code source}, which has the same shape. */
    public void copy(SeriesPoints source, int from, int to) {
      int count = to - from;
      if (count <= 0) {
        return;
      }
      if (size + count > times.length) {
        grow(Math.max(size + count, 2 * size));
      }
      isOrdered &= source.isOrderedFrom(from, to);
      isOrdered &= size == 0 || times[size - 1] < source.times[from];
      System.arraycopy(source.times, from, times, size, count);
      System.arraycopy(source.starts, from, starts, size, count);
      System.arraycopy(source.flags, from, flags, size, count);
      for (int i = 0; i < scalars.length; i++) {
        System.arraycopy(source.scalars[i], from, scalars[i], size, count);
      }
      for (int i = 0; i < lists.length; i++) {
        System.arraycopy(source.lists[i], from, lists[i], size, count);
      }
      copyExemplars(source.exemplars, from, count);
      size += count;
    }

    private void copyExemplars(byte @Nullable [][] source, int from, int count) {
      if (source == null && exemplars == null) {
        return;
      }
      byte[][] column = exemplars();
      if (source == null) {
        Arrays.fill(column, size, size + count, NO_EXEMPLARS);
      } else {
        System.arraycopy(source, from, column, size, count);
      }
    }

    /** Returns the exemplar column, creating it if necessary. */
    private byte[][] exemplars() {
      byte[][] column = exemplars;
      if (column == null) {
        column = new byte[times.length][];
        Arrays.fill(column, 0, size, NO_EXEMPLARS);
        exemplars = column;
      }
      return column;
    }

    /** Returns the points in time order. The builder must not be used afterwards. */
    public SeriesPoints build() {
      if (isOrdered) {
        return new SeriesPoints(this);
      }
      SeriesPoints unordered = new SeriesPoints(this);
      int[] order = IndirectSort.mergesort(0, size, (a, b) -> Long.compare(times[a], times[b]));
      Builder ordered = new Builder(shape, size);
      int next = 0;
      while (next < size) {
        int first = next++;
        while (next < size && times[order[next]] == times[order[first]]) {
          next++;
        }
        appendOne(unordered, order, first, next, ordered);
      }
      return new SeriesPoints(ordered);
    }

    /** Appends one point for the points {@code order[from, to)}, which share a timestamp. */
    private void appendOne(SeriesPoints points, int[] order, int from, int to, Builder ordered) {
      long presence = 0;
      for (int i = from; i < to; i++) {
        presence |= scalars[0][order[i]];
      }
      if (to == from + 1 || (presence & Presence.SHARE) == 0) {
        ordered.copy(points, order[to - 1], order[to - 1] + 1);
        return;
      }
      PointAddition sum = new PointAddition(points, order[from]);
      for (int i = from + 1; i < to; i++) {
        sum.next(points, order[i]);
      }
      sum.appendTo(ordered);
    }

    private void grow(int capacity) {
      times = Arrays.copyOf(times, capacity);
      starts = Arrays.copyOf(starts, capacity);
      flags = Arrays.copyOf(flags, capacity);
      for (int i = 0; i < scalars.length; i++) {
        scalars[i] = Arrays.copyOf(scalars[i], capacity);
      }
      for (int i = 0; i < lists.length; i++) {
        lists[i] = Arrays.copyOf(lists[i], capacity);
      }
      if (exemplars != null) {
        exemplars = Arrays.copyOf(exemplars, capacity);
      }
    }
  }
}
