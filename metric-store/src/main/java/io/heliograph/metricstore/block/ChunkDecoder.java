package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointShape.Column;
import io.heliograph.metricstore.series.PointShape.Presence;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntFunction;

/** Decodes the output of {@link ChunkEncoder}. Confined to one thread. */
final class ChunkDecoder {

  private final VectorDecoder decoder = new VectorDecoder();
  private final ListDecoder lists = new ListDecoder(decoder);
  private long[] vector = new long[0];
  private final ConstantColumns constants = new ConstantColumns();
  private boolean withLists = true;

  /** From now on, leaves the lists of points empty, because lists dominate the decoding time. */
  void skipLists() {
    withLists = false;
  }

  /**
   * Decodes a chunk's points in {@code [startUnixNanos, endUnixNanos)}. For number points, only the
   * vectors that overlap the range are decoded.
   *
   * @param timeColumns returns the timestamps of a shared column
   */
  SeriesPoints decode(
      ByteInput in,
      PointShape shape,
      IntFunction<long[]> timeColumns,
      long startUnixNanos,
      long endUnixNanos) {
    int form = in.u8();
    int count = in.size();
    long[] times = times(in, form & ChunkLayout.TIME_MASK, count, timeColumns);
    int from = firstAtOrAfter(times, startUnixNanos);
    int to = firstAtOrAfter(times, endUnixNanos);
    long[] starts = starts(in, form & ChunkLayout.START_MASK, times);
    boolean isPlain = (form & (ChunkLayout.FLAGS_FOLLOW | ChunkLayout.PRESENCE_FOLLOWS)) == 0;
    if (shape == PointShape.NUMBER && isPlain) {
      return numbers(in, times, starts, from, to);
    }
    SeriesPoints points = points(in, form, shape, times, starts);
    return points.slice(from, to);
  }

  /**
   * Appends a chunk's numbers in {@code [startUnixNanos, endUnixNanos)} to a buffer, if they have
   * no flags, one value type and one start time.
   *
   * @return false for any other chunk; nothing is appended in that case
   */
  boolean decodeNumbers(
      ByteInput in,
      IntFunction<long[]> timeColumns,
      long startUnixNanos,
      long endUnixNanos,
      NumberBuffer into) {
    int form = in.u8();
    int startForm = form & ChunkLayout.START_MASK;
    if ((form & (ChunkLayout.FLAGS_FOLLOW | ChunkLayout.PRESENCE_FOLLOWS)) != 0
        || startForm == ChunkLayout.START_DISTANCES) {
      return false;
    }
    long[] times = times(in, form & ChunkLayout.TIME_MASK, in.size(), timeColumns);
    long start = 0;
    if (startForm != ChunkLayout.START_ZERO) {
      if (in.size() != 1 || in.size() != times.length) {
        return false;
      }
      start = times[0] + in.zigzag();
    }
    int presence = in.u8();
    if (presence != Presence.DOUBLE && presence != Presence.INT) {
      return false;
    }
    int from = firstAtOrAfter(times, startUnixNanos);
    int to = firstAtOrAfter(times, endUnixNanos);
    if (from < to) {
      boolean isDouble = presence == Presence.DOUBLE;
      decodeRange(in, isDouble, times.length, from, to, into.reserve(to - from), into.size());
      into.commit(times, from, to, start, !isDouble);
    }
    return true;
  }

  /** Decodes only the timestamps of a chunk. */
  long[] times(ByteInput in, IntFunction<long[]> timeColumns) {
    int form = in.u8();
    return times(in, form & ChunkLayout.TIME_MASK, in.size(), timeColumns);
  }

  private static int firstAtOrAfter(long[] times, long time) {
    if (time <= times[0]) {
      return 0;
    }
    if (time > times[times.length - 1]) {
      return times.length;
    }
    int found = Arrays.binarySearch(times, time);
    return found < 0 ? -found - 1 : found;
  }

  /** Decodes points that have no flags and all have the same value type, or no value. */
  private SeriesPoints numbers(ByteInput in, long[] times, long[] starts, int from, int to) {
    int presence = in.u8();
    int size = to - from;
    long[] values = new long[size];
    for (Column column : PointShape.NUMBER.columns()) {
      if (column.scalar() != 0 && (presence & column.presence()) != 0) {
        decodeRange(in, column.isDouble(), times.length, from, to, values, 0);
      }
    }
    boolean isFullRange = size == times.length;
    return SeriesPoints.of(
        PointShape.NUMBER,
        isFullRange ? times : Arrays.copyOfRange(times, from, to),
        isFullRange ? starts : Arrays.copyOfRange(starts, from, to),
        constants.flags(size),
        new long[][] {constants.longs(presence, size), values},
        new long[0][][]);
  }

  /**
   * Decodes the range {@code [from, to)} of {@code count} values, starting at {@code values[at]}.
   */
  private void decodeRange(
      ByteInput in, boolean isDouble, int count, int from, int to, long[] values, int at) {
    for (int first = 0; first < to; first += VectorEncoder.LENGTH) {
      int length = Math.min(VectorEncoder.LENGTH, count - first);
      int bytes = first + length < count ? in.size() : 0;
      if (first + length <= from) {
        in.skip(bytes);
      } else if (first >= from && first + length <= to) {
        decode(in, isDouble, values, at + first - from, length);
      } else {
        if (vector.length < length) {
          vector = new long[length];
        }
        decode(in, isDouble, vector, 0, length);
        int begin = Math.max(from, first);
        int end = Math.min(to, first + length);
        System.arraycopy(vector, begin - first, values, at + begin - from, end - begin);
      }
    }
  }

  private void decode(ByteInput in, boolean isDouble, long[] values, int from, int length) {
    if (isDouble) {
      decoder.decodeDoubles(in, values, from, length);
    } else {
      decoder.decodeLongs(in, values, from, length);
    }
  }

  private SeriesPoints points(
      ByteInput in, int form, PointShape shape, long[] times, long[] starts) {
    int count = times.length;
    int[] flags =
        (form & ChunkLayout.FLAGS_FOLLOW) != 0
            ? VectorColumns.decodeInts(decoder, in, count)
            : constants.flags(count);
    long[][] scalars = new long[shape.scalarCount()][];
    scalars[0] =
        (form & ChunkLayout.PRESENCE_FOLLOWS) != 0
            ? VectorColumns.decode(decoder, in, count)
            : constants.longs(in.u8(), count);
    for (Column column : shape.columns()) {
      if (column.scalar() != 0) {
        scalars[column.scalar()] = column(in, column, shape, scalars, count);
      }
    }
    long[][][] listColumns = new long[shape.lists().size()][][];
    for (int i = 0; i < listColumns.length; i++) {
      listColumns[i] = withLists ? lists(in, shape, i, scalars, count) : emptyLists(count);
    }
    return SeriesPoints.of(shape, times, starts, flags, scalars, listColumns);
  }

  private long[][] lists(ByteInput in, PointShape shape, int list, long[][] scalars, int count) {
    long[] offsets =
        shape == PointShape.EXPONENTIAL_HISTOGRAM ? scalars[8 + list] : new long[count];
    return lists.decode(in, shape, list, offsets, count);
  }

  private static long[][] emptyLists(int count) {
    long[][] lists = new long[count][];
    Arrays.fill(lists, new long[0]);
    return lists;
  }

  private long[] times(ByteInput in, int form, int count, IntFunction<long[]> timeColumns) {
    if (form == ChunkLayout.TIME_OWN) {
      return VectorColumns.decode(decoder, in, count);
    }
    long[] column = timeColumns.apply(in.size());
    Objects.checkFromIndexSize(0, count, column.length);
    return switch (form) {
      case ChunkLayout.TIME_WHOLE -> column;
      case ChunkLayout.TIME_RANGE -> {
        int from = Objects.checkFromIndexSize(in.size(), count, column.length);
        yield Arrays.copyOfRange(column, from, from + count);
      }
      default -> subset(in, column, count);
    };
  }

  private static long[] subset(ByteInput in, long[] column, int count) {
    byte[] bitmap = in.bytes((column.length + 7) >>> 3);
    long[] times = new long[count];
    int next = 0;
    for (int i = 0; i < column.length; i++) {
      if ((bitmap[i >>> 3] & 1 << (i & 7)) != 0) {
        times[next++] = column[i];
      }
    }
    return times;
  }

  private long[] starts(ByteInput in, int form, long[] times) {
    if (form == ChunkLayout.START_ZERO) {
      return constants.longs(0, times.length);
    }
    long[] starts = new long[times.length];
    if (form == ChunkLayout.START_RUNS) {
      int runs = in.size();
      long previous = times[0];
      for (int run = 0, from = 0; run < runs; run++) {
        int to = from + in.size();
        previous += in.zigzag();
        Arrays.fill(starts, from, to, previous);
        from = to;
      }
    } else {
      starts[0] = times[0] + in.zigzag();
      long[] distances = VectorColumns.decode(decoder, in, times.length - 1);
      for (int i = 1; i < times.length; i++) {
        starts[i] = times[i - 1] + distances[i - 1];
      }
    }
    return starts;
  }

  private long[] column(
      ByteInput in, Column column, PointShape shape, long[][] scalars, int count) {
    long[] presence = scalars[0];
    int present = count;
    if (column.presence() != 0) {
      present = 0;
      for (int i = 0; i < count; i++) {
        present += (presence[i] & column.presence()) != 0 ? 1 : 0;
      }
    }
    long[] values = new long[present];
    for (int from = 0; from < present; from += VectorEncoder.LENGTH) {
      int length = Math.min(VectorEncoder.LENGTH, present - from);
      if (shape == PointShape.NUMBER && from + length < present) {
        in.size();
      }
      decode(in, column.isDouble(), values, from, length);
    }
    long[] earlier = scalars[column.scalar()];
    return present == count ? values : spread(values, presence, column.presence(), earlier);
  }

  /** Assigns values to the points that have them. Other points keep an earlier column's value. */
  @SuppressWarnings("NullAway") // The earlier array is null unless a previous column shares it.
  private static long[] spread(long[] values, long[] presence, int wanted, long[] earlier) {
    long[] all = earlier == null ? new long[presence.length] : earlier;
    int next = 0;
    for (int i = 0; i < presence.length; i++) {
      if ((presence[i] & wanted) != 0) {
        all[i] = values[next++];
      }
    }
    return all;
  }
}
