package io.heliograph.metricstore.head;

import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.Definitions;
import io.heliograph.metricstore.index.CountingSort;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.series.CanonicalOtlp;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.PointReader;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointShape.Presence;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.table.SlotTable;
import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The index of the series that had points in a range of frames (about two hours), and their points
 * that are not yet in a block.
 *
 * <p>Guarded by a read-write lock. A whole frame is applied under the write lock, so readers see it
 * atomically. Readers hold the read lock while selecting series and while reading each series'
 * points. Each method states the lock that it requires.
 */
public final class Generation implements SeriesIndex {

  /*
   * A generation starts empty: a series is added with its first point, regardless of earlier
   * generations. Series therefore never need eviction: an ended generation is merged into sealed
   * blocks and dropped as a whole. Increments refer to series by number, and each holds the
   * definitions added since the previous one. After a restart, the generation resumes from the
   * definitions in its increments.
   */

  /** The label memory that counts as one series towards the server-wide limit. */
  private static final int LABEL_BYTES_PER_SERIES = 256;

  static final byte[] OVERFLOW_ATTRIBUTES = CanonicalOtlp.overflowAttributes();

  private final long number;
  private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
  private final PartDictionary[] dictionaries = new PartDictionary[PartKind.COUNT];
  private final SlotTable numbers = new SlotTable();
  private int[][] ordinals = new int[PartKind.COUNT][64];
  private PointShape[] shapes = new PointShape[64];
  private long[] leastTimes = new long[64];
  private long[] greatestTimes = new long[64];
  private int seriesCount;
  private int overflowSeriesCount;
  private long labelBytes;
  private long partBytes;
  private volatile int weight;

  /** Series counts by metric ordinal. */
  private int[] seriesOfMetric = new int[16];

  private Definitions newDefinitions;
  private final ArrayPool spares = new ArrayPool();
  private PointBuffer buffer = new PointBuffer(spares);

  public Generation(long number) {
    this.number = number;
    for (PartKind kind : PartKind.all()) {
      dictionaries[kind.index()] = new PartDictionary(kind);
    }
    newDefinitions = Definitions.none();
  }

  /** The generation's number. A tenant's generations have increasing numbers. */
  public long number() {
    return number;
  }

  public Lock readLock() {
    return lock.readLock();
  }

  /** Calls the supplier under the {@link #readLock}. */
  public <T> T whileLocked(Supplier<T> reading) {
    readLock().lock();
    try {
      return reading.get();
    } finally {
      readLock().unlock();
    }
  }

  Lock writeLock() {
    return lock.writeLock();
  }

  PartDictionary dictionary(PartKind kind) {
    return dictionaries[kind.index()];
  }

  /** The buffer that currently receives points. Requires the read lock. */
  public PointBuffer buffer() {
    return buffer;
  }

  /** The current number of points in a buffer. Requires the read lock. */
  public int count(PointBuffer pointBuffer) {
    return pointBuffer.count();
  }

  /** The approximate memory of the points in the current buffer. */
  public long bufferBytes() {
    lock.readLock().lock();
    try {
      return buffer.count() == 0 ? 0 : buffer.sizeBytes();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** The approximate memory of the index. */
  public long indexBytes() {
    lock.readLock().lock();
    try {
      long bytes = numbers.sizeBytes() + 36L * shapes.length + 4L * seriesOfMetric.length;
      for (PartDictionary dictionary : dictionaries) {
        bytes += dictionary.sizeBytes();
      }
      return bytes;
    } finally {
      lock.readLock().unlock();
    }
  }

  /**
   * Returns the number of the series, or -1. Requires the write lock.
   *
   * @param parts ordinals by kind
   * @param expected a likely match, which is checked first
   */
  int find(int[] parts, int expected) {
    if (isDefined(expected) && consistsOf(expected, parts)) {
      return expected;
    }
    int hash = hash(parts);
    for (int slot = numbers.first(hash); numbers.isTaken(slot); slot = numbers.next(slot)) {
      if (numbers.hash(slot) == hash && consistsOf(numbers.number(slot), parts)) {
        return numbers.number(slot);
      }
    }
    return -1;
  }

  private static int hash(int[] parts) {
    long hash = 0;
    for (int part : parts) {
      hash = (hash ^ part) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 32;
    }
    return (int) hash;
  }

  private boolean consistsOf(int number, int[] parts) {
    for (int i = 0; i < PartKind.COUNT; i++) {
      if (ordinals[i][number] != parts[i]) {
        return false;
      }
    }
    return true;
  }

  /** Adds a new part and returns its ordinal. Requires the write lock. */
  int define(PartKind kind, byte[] part) {
    newDefinitions.addPart(kind, part);
    return dictionary(kind).add(part);
  }

  /**
   * Adds a new series. Requires the write lock.
   *
   * @param parts ordinals by kind; the array is not copied
   */
  int define(MetricType type, int[] parts) {
    newDefinitions.addSeries(parts);
    int number = seriesCount;
    put(number, PointShape.of(type), parts);
    return number;
  }

  private void put(int number, PointShape shape, int[] parts) {
    if (number >= shapes.length) {
      grow(Math.max(number + 1, shapes.length + (shapes.length >> 1)));
    }
    for (int i = 0; i < PartKind.COUNT; i++) {
      ordinals[i][number] = parts[i];
    }
    shapes[number] = shape;
    leastTimes[number] = Long.MAX_VALUE;
    greatestTimes[number] = Long.MIN_VALUE;
    numbers.add(hash(parts), number);
    seriesCount = number + 1;
    int metric = parts[PartKind.METRIC.index()];
    if (metric >= seriesOfMetric.length) {
      seriesOfMetric = Arrays.copyOf(seriesOfMetric, 2 * metric);
    }
    seriesOfMetric[metric]++;
    byte[] attributes = part(PartKind.ATTRIBUTES, parts[PartKind.ATTRIBUTES.index()]);
    overflowSeriesCount += Arrays.equals(attributes, OVERFLOW_ATTRIBUTES) ? 1 : 0;
    updateWeight();
  }

  private void updateWeight() {
    labelBytes = 0;
    partBytes = 0;
    for (PartDictionary dictionary : dictionaries) {
      labelBytes += dictionary.nominalBytes();
      partBytes += dictionary.partBytes();
    }
    weight = Math.clamp(labelBytes / LABEL_BYTES_PER_SERIES, seriesCount, Integer.MAX_VALUE);
  }

  /**
   * The generation's usage of the server-wide limit: its series count, or more if the labels are
   * long. Depends only on the definitions. Requires no lock.
   */
  public int weight() {
    return weight;
  }

  /** The weight without the overflow series. Must not be called while a frame is applied. */
  public int weightWithoutOverflow() {
    return (int) ((long) weight * (seriesCount - overflowSeriesCount) / Math.max(1, seriesCount));
  }

  /**
   * Estimates the weight with one more series, whose new parts also add terms. Requires the write
   * lock.
   */
  long weightWith(long newPartBytes) {
    return Math.max(seriesCount + 1L, (labelBytes + 2 * newPartBytes) / LABEL_BYTES_PER_SERIES);
  }

  /** The memory of all parts. Requires the write lock. */
  long partBytes() {
    return partBytes;
  }

  /** The number of series of a metric. Requires the write lock. */
  int seriesOfMetric(int metric) {
    return metric < seriesOfMetric.length ? seriesOfMetric[metric] : 0;
  }

  private void grow(int capacity) {
    for (int i = 0; i < PartKind.COUNT; i++) {
      ordinals[i] = Arrays.copyOf(ordinals[i], capacity);
    }
    shapes = Arrays.copyOf(shapes, capacity);
    leastTimes = Arrays.copyOf(leastTimes, capacity);
    greatestTimes = Arrays.copyOf(greatestTimes, capacity);
  }

  /** Extends the time range of a series. Requires the write lock. */
  void observe(int series, long leastTime, long greatestTime) {
    leastTimes[series] = Math.min(leastTimes[series], leastTime);
    greatestTimes[series] = Math.max(greatestTimes[series], greatestTime);
  }

  /** Whether no point was ever accepted. Must not be called while a frame is applied. */
  public boolean isEmpty() {
    return seriesCount == 0;
  }

  /** Restores the definitions of an increment after a restart. Call it oldest increment first. */
  public void restore(Definitions definitions) {
    lock.writeLock().lock();
    try {
      for (PartKind kind : PartKind.all()) {
        int ordinal = definitions.firstPart(kind);
        for (byte[] part : definitions.parts(kind)) {
          dictionary(kind).put(ordinal++, part);
        }
      }
      int series = definitions.firstSeries();
      for (int[] parts : definitions.series()) {
        if (hasParts(parts)) {
          byte[] metric = dictionary(PartKind.METRIC).part(parts[PartKind.METRIC.index()]);
          put(series, PointShape.of(SeriesParts.metric(metric).type()), parts);
        }
        series++;
      }
      // The number of a lost series must not be reused.
      if (series > shapes.length) {
        grow(series);
      }
      seriesCount = Math.max(seriesCount, series);
      updateWeight();
      newDefinitions = emptyDefinitions();
    } finally {
      lock.writeLock().unlock();
    }
  }

  private Definitions emptyDefinitions() {
    int[] sizes = new int[PartKind.COUNT];
    Arrays.setAll(sizes, i -> dictionaries[i].size());
    return new Definitions(sizes, seriesCount);
  }

  private boolean hasParts(int[] parts) {
    return PartKind.all().stream().allMatch(kind -> hasPart(kind, parts[kind.index()]));
  }

  /** Requires the read lock. */
  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    return dictionary(kind).has(ordinal);
  }

  /** Extends the time range of a series by its range in an increment, after a restart. */
  public void restoreTimes(int series, long leastTime, long greatestTime) {
    lock.writeLock().lock();
    try {
      if (isDefined(series)) {
        observe(series, leastTime, greatestTime);
      }
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * A closed batch of points that is waiting to be written to an increment. Immutable.
   *
   * @param sequence sequence number, shared by batches of points and deletions
   */
  public record Frozen(PointBuffer buffer, int count, Definitions definitions, long sequence) {}

  /** Freezes the current buffer and starts a new one. Returns null if the buffer is empty. */
  public @Nullable Frozen freeze(long sequence) {
    lock.writeLock().lock();
    try {
      if (buffer.count() == 0) {
        spares.trim(0, 0);
        return null;
      }
      Frozen frozen = new Frozen(buffer, buffer.count(), newDefinitions, sequence);
      buffer = new PointBuffer(spares);
      newDefinitions = emptyDefinitions();
      return frozen;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * Resets the time ranges of series after a deletion. Points in memory are always included.
   *
   * @param series the series that lost points
   * @param leastTimes the oldest timestamp in the increments, indexed by series
   * @param greatestTimes the newest timestamp in the increments, indexed by series
   * @param inMemory supplies all buffers that have points; called under the lock
   */
  public void retime(
      BitSet series,
      long[] leastTimes,
      long[] greatestTimes,
      Supplier<Stream<PointBuffer>> inMemory) {
    lock.writeLock().lock();
    try {
      series.stream()
          .forEach(each -> {
            this.leastTimes[each] = leastTimes[each];
            this.greatestTimes[each] = greatestTimes[each];
          });
      inMemory
          .get()
          .filter(points -> points.increment().isEmpty())
          .forEach(points -> observe(series, points));
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void observe(BitSet selected, PointBuffer points) {
    for (int point = 0; point < points.count(); point++) {
      int series = points.series(point);
      if (selected.get(series)) {
        observe(series, points.time(point), points.time(point));
      }
    }
  }

  /** Frees the points of a frozen buffer, because a published increment now contains them. */
  public void moved(Frozen frozen, BlockReader increment) {
    lock.writeLock().lock();
    try {
      frozen.buffer().moveTo(increment);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Requires the read lock. */
  @Override
  public boolean isDefined(int series) {
    return series < seriesCount && shapes[series] != null;
  }

  /** Requires the read lock. */
  public PointShape shape(int series) {
    return shapes[series];
  }

  /** Requires the read lock. */
  public long leastTime(int series) {
    return leastTimes[series];
  }

  /** Requires the read lock. */
  public long greatestTime(int series) {
    return greatestTimes[series];
  }

  /** Requires the read lock. */
  @Override
  public int partCount(PartKind kind) {
    return dictionary(kind).size();
  }

  /** Requires the read lock. */
  @Override
  public byte[] part(PartKind kind, int ordinal) {
    return dictionary(kind).part(ordinal);
  }

  /** Requires the read lock. */
  @Override
  public long[] partHash(PartKind kind, int ordinal) {
    return dictionary(kind).hash(ordinal);
  }

  /** Requires the read lock. */
  @Override
  public TermLookup terms(PartKind kind) {
    return dictionary(kind).terms();
  }

  /** Requires the read lock. */
  @Override
  public int seriesCount() {
    return seriesCount;
  }

  @Override
  public boolean isSorted() {
    return false;
  }

  /** Requires the read lock. */
  @Override
  public int ordinal(PartKind kind, int series) {
    return ordinals[kind.index()][series];
  }

  /** A snapshot of the defined series. Acquires the read lock. */
  public KnownSeries knownSeries() {
    return whileLocked(() -> new KnownSeries(shapes, ordinals));
  }

  /**
   * Appends a series' points among the first {@code count} of a buffer, in arrival order. Requires
   * the read lock.
   */
  public void read(
      PointBuffer from, int count, int series, PointReader reader, SeriesPoints.Builder into) {
    Slice bytes = new Slice();
    for (int point : from.pointsOf(series, count)) {
      append(from, point, reader, bytes, into);
    }
  }

  private static void append(
      PointBuffer from, int point, PointReader reader, Slice bytes, SeriesPoints.Builder into) {
    if (from.isEncoded(point)) {
      reader.read(into.shape(), from.encoded(point, bytes), into);
      if ((from.presence(point) & Presence.SHARE) != 0) {
        into.share();
      }
    } else {
      into.point(from.time(point), from.start(point), from.flags(point))
          .scalar(0, from.presence(point))
          .scalar(1, from.value(point));
    }
  }

  /**
   * Visits the OTLP bytes and series number of each point with exemplars among the first {@code
   * count} of a buffer. Requires the read lock.
   */
  public void forEachExemplarPoint(PointBuffer from, int count, ObjIntConsumer<Slice> visitor) {
    Slice bytes = new Slice();
    from.forEachExemplarPoint(
        count, point -> visitor.accept(from.encoded(point, bytes), from.series(point)));
  }

  /** Visits the points of a frozen buffer by series, in the order of an increment. */
  public void forEachSeries(
      Frozen frozen, PointReader reader, ObjIntConsumer<SeriesPoints> visitor) {
    KnownSeries known = knownSeries();
    PointBuffer from = frozen.buffer();
    int[] points = inOrder(from);
    Slice bytes = new Slice();
    int next = 0;
    while (next < points.length) {
      int first = next;
      int series = from.series(points[first]);
      while (next < points.length && from.series(points[next]) == series) {
        next++;
      }
      SeriesPoints.Builder builder = new SeriesPoints.Builder(known.shape(series), next - first);
      for (int i = first; i < next; i++) {
        append(from, points[i], reader, bytes, builder);
      }
      visitor.accept(builder.build(), series);
    }
  }

  /**
   * All points of a frozen buffer, grouped by series. Sorting is faster than following each series'
   * chain of points, where every step is a cache miss.
   */
  private int[] inOrder(PointBuffer frozen) {
    int[] series = inOrder(frozen.series());
    int[] ranks = new int[Arrays.stream(series).max().orElse(-1) + 1];
    for (int rank = 0; rank < series.length; rank++) {
      ranks[series[rank]] = rank;
    }
    int[] points = IntStream.range(0, frozen.count()).toArray();
    return CountingSort.sort(points, point -> ranks[frozen.series(point)], series.length);
  }

  /**
   * Sorts series for an increment: by metric, then by the bytes of their resource. This is close to
   * the order of later reads, so that consecutive series share pages.
   *
   * @param series ascending numbers; the order is preserved within a metric and resource
   */
  public int[] inOrder(int[] series) {
    int[] metrics;
    int[] resources;
    byte[] @Nullable [] resourceParts;
    lock.readLock().lock();
    try {
      // Entries of known series never change. Sort outside the lock to avoid blocking frames.
      metrics = ordinals[PartKind.METRIC.index()];
      resources = ordinals[PartKind.RESOURCE.index()];
      resourceParts = dictionary(PartKind.RESOURCE).parts();
    } finally {
      lock.readLock().unlock();
    }
    int[] ranks = ranks(resourceParts);
    int metricCount = Arrays.stream(series).map(each -> metrics[each] + 1).max().orElse(0);
    int[] byResource = CountingSort.sort(series, each -> ranks[resources[each]], ranks.length);
    return CountingSort.sort(byResource, each -> metrics[each], metricCount);
  }

  /** The rank of each part in byte order. */
  private static int[] ranks(byte[] @Nullable [] parts) {
    int[] order =
        IntStream.range(0, parts.length)
            .boxed()
            .sorted(
                Comparator.comparing(i -> parts[i], Comparator.nullsFirst(Arrays::compareUnsigned)))
            .mapToInt(i -> i)
            .toArray();
    int[] ranks = new int[order.length];
    for (int rank = 0; rank < order.length; rank++) {
      ranks[order[rank]] = rank;
    }
    return ranks;
  }
}
