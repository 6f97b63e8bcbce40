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
 * The index of the series that had points in a range of frames (some two hours), and the points of
 * it that are in no block yet.
 *
 * <p>Guarded by its lock: a frame is applied under the write lock as a whole, so that readers see
 * all of it or nothing; reads hold the read lock for the selection of series and for each series'
 * points. The methods say which lock they need.
 */
public final class Generation implements SeriesIndex {

  /*
   * A generation begins empty: a series enters it with its first point there, whatever earlier
   * generations knew. So there is nothing to evict: when a generation ends it is merged into sealed
   * blocks and dropped as a whole. Its series have numbers, by which its increments refer to them;
   * each increment holds the definitions that are new since the one before. After a restart it goes
   * on with what its increments define.
   */

  /** The memory for labels that one series of the server-wide limit stands for. */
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

  /** By the metric's ordinal. */
  private int[] seriesOfMetric = new int[16];

  private Definitions undefined;
  private final SpareArrays spares = new SpareArrays();
  private PointBuffer buffer = new PointBuffer(spares);

  public Generation(long number) {
    this.number = number;
    for (PartKind kind : PartKind.all()) {
      dictionaries[kind.index()] = new PartDictionary(kind);
    }
    undefined = Definitions.none();
  }

  /** Generations of a tenant are numbered upwards. */
  public long number() {
    return number;
  }

  public Lock readLock() {
    return lock.readLock();
  }

  /** Computes something under the {@link #readLock}. */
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

  /** The buffer that takes points now. Read lock. */
  public PointBuffer buffer() {
    return buffer;
  }

  /** Points in a buffer now. Read lock. */
  public int count(PointBuffer ofThis) {
    return ofThis.count();
  }

  /** Memory of the points that are in no block, roughly. */
  public long bufferBytes() {
    lock.readLock().lock();
    try {
      return buffer.count() == 0 ? 0 : buffer.sizeBytes();
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Memory of the index, roughly. */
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
   * The number of the series, or -1. Write lock.
   *
   * @param parts ordinals by kind
   * @param expected a series that it may well be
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

  /** Adds a part that is not there and returns its ordinal. Write lock. */
  int define(PartKind kind, byte[] part) {
    undefined.addPart(kind, part);
    return dictionary(kind).add(part);
  }

  /**
   * Adds a series that is not there. Write lock.
   *
   * @param parts ordinals by kind; the array is kept
   */
  int define(MetricType type, int[] parts) {
    undefined.addSeries(parts);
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
    weigh();
  }

  private void weigh() {
    labelBytes = 0;
    partBytes = 0;
    for (PartDictionary dictionary : dictionaries) {
      labelBytes += dictionary.nominalBytes();
      partBytes += dictionary.partBytes();
    }
    weight = Math.clamp(labelBytes / LABEL_BYTES_PER_SERIES, seriesCount, Integer.MAX_VALUE);
  }

  /**
   * The series that the generation counts as in the server-wide limit: its series, or more if their
   * labels are long. It follows from the definitions alone. Needs no lock.
   */
  public int weight() {
    return weight;
  }

  /** The weight, less the overflow series' part of it. Not while a frame is applied. */
  public int weightWithoutOverflow() {
    return (int) ((long) weight * (seriesCount - overflowSeriesCount) / Math.max(1, seriesCount));
  }

  /** About the weight with one more series, whose new parts are also new terms. Write lock. */
  long weightWith(long newPartBytes) {
    return Math.max(seriesCount + 1L, (labelBytes + 2 * newPartBytes) / LABEL_BYTES_PER_SERIES);
  }

  /** The memory of all parts. Write lock. */
  long partBytes() {
    return partBytes;
  }

  /** Number of series of a metric. Write lock. */
  int seriesOfMetric(int metric) {
    return seriesOfMetric[metric];
  }

  private void grow(int capacity) {
    for (int i = 0; i < PartKind.COUNT; i++) {
      ordinals[i] = Arrays.copyOf(ordinals[i], capacity);
    }
    shapes = Arrays.copyOf(shapes, capacity);
    leastTimes = Arrays.copyOf(leastTimes, capacity);
    greatestTimes = Arrays.copyOf(greatestTimes, capacity);
  }

  /** Widens the times of a series. Write lock. */
  void observe(int series, long leastTime, long greatestTime) {
    leastTimes[series] = Math.min(leastTimes[series], leastTime);
    greatestTimes[series] = Math.max(greatestTimes[series], greatestTime);
  }

  /** Whether no point was ever taken. Not to be called while a frame is applied. */
  public boolean isEmpty() {
    return seriesCount == 0;
  }

  /** Takes the definitions of an increment after a restart, oldest increment first. */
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
      // A number whose series is lost must not be given to another.
      if (series > shapes.length) {
        grow(series);
      }
      seriesCount = Math.max(seriesCount, series);
      weigh();
      undefined = nothingNew();
    } finally {
      lock.writeLock().unlock();
    }
  }

  private Definitions nothingNew() {
    int[] sizes = new int[PartKind.COUNT];
    Arrays.setAll(sizes, i -> dictionaries[i].size());
    return new Definitions(sizes, seriesCount);
  }

  private boolean hasParts(int[] parts) {
    return PartKind.all().stream().allMatch(kind -> hasPart(kind, parts[kind.index()]));
  }

  /** Read lock. */
  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    return dictionary(kind).has(ordinal);
  }

  /** Widens the time range of a series by its range in an increment, after a restart. */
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
   * Points to which none are added any more, on their way into an increment. Immutable.
   *
   * @param sequence number among the stretches of points and the deletions
   */
  public record Frozen(PointBuffer buffer, int count, Definitions definitions, long sequence) {}

  /** Ends the current buffer and begins another; null if it is empty. */
  public @Nullable Frozen freeze(long sequence) {
    lock.writeLock().lock();
    try {
      if (buffer.count() == 0) {
        spares.trim(0, 0);
        return null;
      }
      Frozen frozen = new Frozen(buffer, buffer.count(), undefined, sequence);
      buffer = new PointBuffer(spares);
      undefined = nothingNew();
      return frozen;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /**
   * Gives series other times, because points were deleted; those in memory count in any case.
   *
   * @param series that lost points
   * @param leastTimes by series, of their points in increments
   * @param greatestTimes the same
   * @param inMemory all buffers that have points; asked for under the lock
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

  private void observe(BitSet ofThese, PointBuffer points) {
    for (int point = 0; point < points.count(); point++) {
      int series = points.series(point);
      if (ofThese.get(series)) {
        observe(series, points.time(point), points.time(point));
      }
    }
  }

  /** The points of a frozen buffer leave memory: an increment that is served has them. */
  public void moved(Frozen frozen, BlockReader increment) {
    lock.writeLock().lock();
    try {
      frozen.buffer().moveTo(increment);
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Read lock. */
  @Override
  public boolean isDefined(int series) {
    return series < seriesCount && shapes[series] != null;
  }

  /** Read lock. */
  public PointShape shape(int series) {
    return shapes[series];
  }

  /** Read lock. */
  public long leastTime(int series) {
    return leastTimes[series];
  }

  /** Read lock. */
  public long greatestTime(int series) {
    return greatestTimes[series];
  }

  /** Read lock. */
  @Override
  public int partCount(PartKind kind) {
    return dictionary(kind).size();
  }

  /** Read lock. */
  @Override
  public byte[] part(PartKind kind, int ordinal) {
    return dictionary(kind).part(ordinal);
  }

  /** Read lock. */
  @Override
  public long[] partHash(PartKind kind, int ordinal) {
    return dictionary(kind).hash(ordinal);
  }

  /** Read lock. */
  @Override
  public TermLookup terms(PartKind kind) {
    return dictionary(kind).terms();
  }

  /** Read lock. */
  @Override
  public int seriesCount() {
    return seriesCount;
  }

  @Override
  public boolean isSorted() {
    return false;
  }

  /** Read lock. */
  @Override
  public int ordinal(PartKind kind, int series) {
    return ordinals[kind.index()][series];
  }

  /** The series that are defined now. Takes the read lock. */
  public KnownSeries knownSeries() {
    return whileLocked(() -> new KnownSeries(shapes, ordinals));
  }

  /**
   * Appends a series' points among the first {@code count} of a buffer, as they came. Read lock.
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
   * Shows, with its series, the OTLP bytes of each point among the first {@code count} of a buffer
   * that has exemplars. Read lock.
   */
  public void forEachExemplarPoint(PointBuffer from, int count, ObjIntConsumer<Slice> visitor) {
    Slice bytes = new Slice();
    from.forEachExemplarPoint(
        count, point -> visitor.accept(from.encoded(point, bytes), from.series(point)));
  }

  /** Shows the points of a frozen buffer by series, in the order of an increment. */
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
   * All points of a frozen buffer, grouped by series. Sorting them is faster than following each
   * series from point to point, as each step waits for memory.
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
   * Sorts series as an increment has them: by metric, then by the bytes of their resource. This is
   * near the order in which they are read later, so that neighbours share pages.
   *
   * @param series numbers, ascending; they stay so within a metric and resource
   */
  public int[] inOrder(int[] series) {
    int[] metrics;
    int[] resources;
    byte[] @Nullable [] resourceParts;
    lock.readLock().lock();
    try {
      // The entries of known series do not change. Not sorted under the lock: frames wait.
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

  /** The place of each part in the order of their bytes. */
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
