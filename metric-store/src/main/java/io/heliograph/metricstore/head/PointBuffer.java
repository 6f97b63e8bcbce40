package io.heliograph.metricstore.head;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.series.PointReader;
import io.heliograph.metricstore.series.PointShape.Presence;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An append-only buffer of points in arrival order. Each point links to the previous point of its
 * series. A point count is therefore a snapshot: a reader ignores later points.
 *
 * <p>Reference-counted: the store holds one reference, and each read of the points holds another.
 * Once a checkpoint has written the points, their memory is freed, and reads in progress continue
 * in the increment.
 *
 * <p>Guarded by its generation's lock; immutable between being frozen and being written.
 */
public final class PointBuffer {

  /** The number of points per array. */
  static final int CHUNK = 1 << 12;

  private static final int CHUNK_SHIFT = 12;

  /** The first chunk and the first slabs start small, because many tenants have few points. */
  private static final int FIRST_CHUNK_POINTS = 64;

  private static final int FIRST_SLAB_BYTES = 1 << 10;

  /*
   * A point is four adjacent longs, because the points of a series are far apart and each cache
   * line counts: the timestamp; the value; the series (high half) and its previous point (low
   * half); the index of the start time (high half) and the presence bits (low half).
   */
  static final int POINT_LONGS = 4;
  private static final int VALUE = 1;
  private static final int SERIES = 2;
  private static final int START = 3;

  /** The size of a slab of encoded points. A larger point gets its own slab. */
  static final int SLAB_BYTES = 1 << 16;

  /**
   * A presence flag: the point is stored as OTLP bytes. Its value field then holds the slab and
   * offset, and its start field holds the length.
   */
  private static final int ENCODED = 1 << 5;

  /** The number of a series' latest points among which a repeated one is searched. */
  private static final int LOOKBACK_POINTS = 128;

  private Chunk[] chunks = new Chunk[4];
  private IntColumn lastOfSeries = new IntColumn();
  private int[] exemplarPoints = new int[16];
  private int exemplarPointCount;
  private int count;
  private long leastTime = Long.MAX_VALUE;
  private long greatestTime = Long.MIN_VALUE;
  private volatile Extent extent = new Extent(0, 0, leastTime, greatestTime);

  /** Start times; the first is 0. The points of a request usually share one, or have none. */
  private long[] starts = new long[16];

  private int startCount = 1;

  /** The bytes of encoded points, in a few large arrays to reduce garbage collection work. */
  private byte[][] slabs = new byte[4][];

  private int slabCount;
  private int slabUsedBytes;
  private long slabBytes;

  private final ArrayPool spares;
  private final AtomicInteger references = new AtomicInteger(1);
  private @Nullable BlockReader increment;

  /**
   * @param spares reusable arrays from the generation's earlier buffers
   */
  PointBuffer(ArrayPool spares) {
    this.spares = spares;
  }

  /** 4,096 points. */
  private static final class Chunk {
    long[] points;

    /** Null while all are 0. */
    int @Nullable [] flags;

    Chunk(long[] points) {
      this.points = points;
    }
  }

  /** Appends a point whose value is a number. */
  void addNumber(int series, long time, long start, int flags, int presence, long value) {
    Chunk chunk = add(series, time, value, indexOf(start), presence);
    if (flags != 0) {
      int[] all = chunk.flags;
      if (all == null) {
        all = new int[CHUNK];
        chunk.flags = all;
      }
      all[count - 1 & CHUNK - 1] = flags;
    }
  }

  /**
   * Appends a point as OTLP bytes. Used for points that are not numbers or that have exemplars.
   *
   * @param presence presence flags in addition to those that the bytes imply
   */
  void addEncoded(int series, long time, Slice bytes, int presence, boolean hasExemplars) {
    if (hasExemplars) {
      if (exemplarPointCount == exemplarPoints.length) {
        exemplarPoints = Arrays.copyOf(exemplarPoints, 2 * exemplarPointCount);
      }
      exemplarPoints[exemplarPointCount++] = count;
    }
    add(series, time, copyToSlab(bytes), bytes.length(), presence | ENCODED);
  }

  /** Takes back the point that was just appended, if the recent one that it replaces is equal. */
  boolean removeLastIfUnchanged() {
    int last = count - 1;
    int earlier = previous(last);
    for (int i = 0; i < LOOKBACK_POINTS && earlier >= 0 && time(earlier) != time(last); i++) {
      earlier = previous(earlier);
    }
    if (earlier < 0 || !areEqual(earlier, last)) {
      return false;
    }
    if (exemplarPointCount > 0 && exemplarPoints[exemplarPointCount - 1] == last) {
      exemplarPointCount--;
    }
    int[] flags = chunks[last >>> CHUNK_SHIFT].flags;
    if (flags != null) {
      flags[last & CHUNK - 1] = 0;
    }
    lastOfSeries.set(series(last), previous(last) + 1);
    count = last;
    return true;
  }

  private boolean areEqual(int one, int other) {
    if (time(one) != time(other)
        || presence(one) != presence(other)
        || isEncoded(one) != isEncoded(other)) {
      return false;
    }
    return isEncoded(one)
        ? encoded(one, new Slice()).contentEquals(encoded(other, new Slice()))
        : value(one) == value(other) && start(one) == start(other) && flags(one) == flags(other);
  }

  private int indexOf(long start) {
    if (start == 0) {
      return 0;
    }
    if (starts[startCount - 1] != start) {
      if (startCount == starts.length) {
        starts = Arrays.copyOf(starts, 2 * startCount);
      }
      starts[startCount++] = start;
    }
    return startCount - 1;
  }

  /** Copies the bytes, and returns the slab and the offset in it. */
  private long copyToSlab(Slice bytes) {
    if (slabCount == 0 || slabUsedBytes + bytes.length() > slabs[slabCount - 1].length) {
      if (slabCount == slabs.length) {
        slabs = Arrays.copyOf(slabs, 2 * slabCount);
      }
      int length = Math.max(bytes.length(), Math.clamp(slabBytes, FIRST_SLAB_BYTES, SLAB_BYTES));
      byte[] slab = length == SLAB_BYTES ? spares.slab() : new byte[length];
      slabs[slabCount++] = slab;
      slabBytes += slab.length;
      slabUsedBytes = 0;
    }
    int offset = slabUsedBytes;
    System.arraycopy(bytes.array(), bytes.offset(), slabs[slabCount - 1], offset, bytes.length());
    slabUsedBytes += bytes.length();
    return (long) (slabCount - 1) << Integer.SIZE | offset;
  }

  @CanIgnoreReturnValue
  private Chunk add(int series, long time, long value, int start, int presence) {
    int chunkIndex = count >>> CHUNK_SHIFT;
    if (chunkIndex == chunks.length) {
      chunks = Arrays.copyOf(chunks, 2 * chunkIndex);
    }
    if (chunks[chunkIndex] == null) {
      chunks[chunkIndex] =
          new Chunk(chunkIndex == 0 ? new long[FIRST_CHUNK_POINTS * POINT_LONGS] : spares.points());
    }
    Chunk chunk = chunks[chunkIndex];
    int at = offsetInChunk(count);
    if (at == chunk.points.length) {
      chunk.points = Arrays.copyOf(chunk.points, 2 * at);
    }
    leastTime = Math.min(leastTime, time);
    greatestTime = Math.max(greatestTime, time);
    chunk.points[at] = time;
    chunk.points[at + VALUE] = value;
    chunk.points[at + SERIES] = (long) series << Integer.SIZE | lastOfSeries.atOrZero(series);
    chunk.points[at + START] = (long) start << Integer.SIZE | presence;
    lastOfSeries.set(series, ++count);
    return chunk;
  }

  /** Acquires a reference. Returns false if the last one was already released. Requires no lock. */
  public boolean retain() {
    return references.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
  }

  /** Releases a reference. Requires no lock. */
  public void release() {
    if (references.decrementAndGet() == 0 && increment != null) {
      increment.release();
    }
  }

  /** The increment that contains the points, once they have left memory. */
  public Optional<BlockReader> increment() {
    return Optional.ofNullable(increment);
  }

  /** Frees the points, which are now in an increment, and releases the store's reference. */
  void moveTo(BlockReader written) {
    written.retain();
    increment = written;
    for (int i = 0; i < count; i += CHUNK) {
      spares.add(chunks[i >>> CHUNK_SHIFT].points);
    }
    for (int i = 0; i < slabCount; i++) {
      spares.add(slabs[i]);
    }
    // Keep only as many arrays as were full: there may be many tenants with few points.
    spares.trim(count >>> CHUNK_SHIFT, Math.max(0, slabCount - 1));
    chunks = new Chunk[0];
    lastOfSeries = new IntColumn();
    starts = new long[0];
    slabs = new byte[0][];
    exemplarPoints = new int[0];
    exemplarPointCount = 0;
    release();
  }

  int count() {
    return count;
  }

  /**
   * The approximate memory of the points. It omits the memory per series, which no checkpoint
   * reduces.
   */
  long sizeBytes() {
    return (long) count * POINT_LONGS * Long.BYTES + slabBytes + 8L * starts.length;
  }

  /** A buffer's points between two frames: their number, memory and time range. */
  public record Extent(int count, long sizeBytes, long leastTime, long greatestTime) {}

  /** Requires no lock. */
  public Extent extent() {
    return extent;
  }

  void publishExtent() {
    extent = new Extent(count, count == 0 ? 0 : sizeBytes(), leastTime, greatestTime);
  }

  /** The last point of a series among the first {@code limit}; -1 if there is none. */
  int lastOf(int series, int limit) {
    int point = lastOfSeries.atOrZero(series) - 1;
    while (point >= limit) {
      point = previous(point);
    }
    return point;
  }

  /** The points of a series among the first {@code limit}, in arrival order. */
  int[] pointsOf(int series, int limit) {
    int length = 0;
    int[] points = new int[8];
    for (int point = lastOf(series, limit); point >= 0; point = previous(point)) {
      if (length == points.length) {
        points = Arrays.copyOf(points, 2 * length);
      }
      points[length++] = point;
    }
    int[] inOrder = new int[length];
    for (int i = 0; i < length; i++) {
      inOrder[i] = points[length - 1 - i];
    }
    return inOrder;
  }

  /** The previous point of the same series; -1 if there is none. */
  int previous(int point) {
    return (int) longAt(point, SERIES) - 1;
  }

  /** Visits the points with exemplars among the first {@code limit}. */
  void forEachExemplarPoint(int limit, IntConsumer visitor) {
    for (int i = 0; i < exemplarPointCount && exemplarPoints[i] < limit; i++) {
      visitor.accept(exemplarPoints[i]);
    }
  }

  /** The series that have points, in the order of their numbers. */
  int[] seriesBelow(int end) {
    int[] found = new int[Math.min(end, count)];
    int length = 0;
    for (int series = 0; series < end; series++) {
      if (lastOfSeries.atOrZero(series) != 0) {
        found[length++] = series;
      }
    }
    return length == found.length ? found : Arrays.copyOf(found, length);
  }

  void appendTo(SeriesPoints.Builder into, int point, PointReader reader) {
    if (isEncoded(point)) {
      reader.read(into.shape(), encoded(point, new Slice()), into);
      if ((presence(point) & Presence.SHARE) != 0) {
        into.share();
      }
    } else {
      into.point(time(point), start(point), flags(point))
          .scalar(0, presence(point))
          .scalar(1, value(point));
    }
  }

  private static int offsetInChunk(int point) {
    return (point & CHUNK - 1) * POINT_LONGS;
  }

  private long longAt(int point, int field) {
    return chunks[point >>> CHUNK_SHIFT].points[offsetInChunk(point) + field];
  }

  int series(int point) {
    return (int) (longAt(point, SERIES) >>> Integer.SIZE);
  }

  long time(int point) {
    return longAt(point, 0);
  }

  long start(int point) {
    return starts[startIndex(point)];
  }

  private int startIndex(int point) {
    return (int) (longAt(point, START) >>> Integer.SIZE);
  }

  long value(int point) {
    return longAt(point, VALUE);
  }

  int flags(int point) {
    int[] flags = chunks[point >>> CHUNK_SHIFT].flags;
    return flags == null ? 0 : flags[point & CHUNK - 1];
  }

  int presence(int point) {
    return (int) longAt(point, START) & ~ENCODED;
  }

  /** Whether a point is stored as OTLP bytes. */
  boolean isEncoded(int point) {
    return (longAt(point, START) & ENCODED) != 0;
  }

  /** The OTLP bytes of a point that {@link #isEncoded}. */
  Slice encoded(int point, Slice target) {
    long address = value(point);
    return target.wrap(slabs[(int) (address >>> Integer.SIZE)], (int) address, startIndex(point));
  }
}
