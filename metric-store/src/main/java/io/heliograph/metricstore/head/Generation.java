package io.heliograph.metricstore.head;

import com.google.common.primitives.ImmutableIntArray;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.Definitions;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.series.CanonicalOtlp;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointReader;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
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
  private final MetricVariants metrics = new MetricVariants();
  private final SeriesTable table = new SeriesTable(metrics);

  /** Two values per series: its least and its greatest timestamp. */
  private final LongColumn times = new LongColumn();

  private final ReplicaSeries replicas;
  private int copies;
  private int overflowAttributes = -1;
  private int overflowSeriesCount;
  private long labelBytes;
  private long partBytes;
  private volatile Size size = Size.EMPTY;
  private final AtomicInteger revision = new AtomicInteger();

  private Definitions newDefinitions;
  private final ArrayPool spares = new ArrayPool();
  private PointBuffer buffer = new PointBuffer(spares);

  public Generation(long number) {
    this.number = number;
    for (PartKind kind : PartKind.all()) {
      dictionaries[kind.index()] = new PartDictionary(kind);
    }
    replicas = new ReplicaSeries(table, dictionary(PartKind.ATTRIBUTES), metrics);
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

  /** The approximate memory of the points in the current buffer. */
  public long bufferBytes() {
    return whileLocked(() -> buffer.extent().sizeBytes());
  }

  /** The buffer that currently receives points. Requires the read lock. */
  public PointBuffer buffer() {
    return buffer;
  }

  /** The current number of points in a buffer. Requires the read lock. */
  public int count(PointBuffer pointBuffer) {
    return pointBuffer.count();
  }

  /**
   * A generation's size between two frames.
   *
   * @param counted the series that count towards the limits; see {@link #countedWith}
   * @param weight see {@link #weight}
   * @param storedWeight the same with all copies, which a merge must hold in memory
   * @param indexBytes the approximate memory of the index
   */
  public record Size(
      int series,
      int counted,
      int seriesOfLargestMetric,
      int weight,
      int storedWeight,
      long indexBytes) {
    public static final Size EMPTY = new Size(0, 0, 0, 0, 0, 0);
  }

  /** Requires no lock, so monitoring does not wait for a wide selection. */
  public Size size() {
    return size;
  }

  SeriesTable table() {
    return table;
  }

  ReplicaSeries replicas() {
    return replicas;
  }

  MetricVariants metrics() {
    return metrics;
  }

  /** Adds a new part and returns its ordinal. Requires the write lock. */
  int define(PartKind kind, byte[] part) {
    newDefinitions.addPart(kind, part);
    int ordinal = dictionary(kind).size();
    put(kind, ordinal, part);
    return ordinal;
  }

  /**
   * Adds a new series. Requires the write lock.
   *
   * @param parts ordinals by kind
   */
  int define(int[] parts) {
    newDefinitions.addSeries(parts);
    add(parts);
    return table.size() - 1;
  }

  /** Gives a series without metadata another variant of its metric. Requires the write lock. */
  void describe(int series, int metric) {
    newDefinitions.addDescribed(series, metric);
    table.describe(series, metric);
    revision.incrementAndGet();
  }

  /** Changes whenever a series gets another metric. Requires no lock. */
  public int revision() {
    return revision.get();
  }

  private void put(PartKind kind, int ordinal, byte[] part) {
    PartDictionary dictionary = dictionary(kind);
    labelBytes -= dictionary.nominalBytes();
    partBytes -= dictionary.partBytes();
    dictionary.put(ordinal, part);
    labelBytes += dictionary.nominalBytes();
    partBytes += dictionary.partBytes();
    if (kind == PartKind.METRIC) {
      metrics.add(ordinal, part);
    } else if (kind == PartKind.ATTRIBUTES && Arrays.equals(part, OVERFLOW_ATTRIBUTES)) {
      overflowAttributes = ordinal;
    }
  }

  private void add(int[] parts) {
    setTimes(table.size(), Long.MAX_VALUE, Long.MIN_VALUE);
    boolean isCopy = replicas.add(parts);
    copies += isCopy ? 1 : 0;
    table.add(parts, isCopy);
    overflowSeriesCount += parts[PartKind.ATTRIBUTES.index()] == overflowAttributes ? 1 : 0;
  }

  private void setTimes(int series, long leastTime, long greatestTime) {
    times.set(2 * series, leastTime);
    times.set(2 * series + 1, greatestTime);
  }

  /** Publishes the weight, the size and the extent after a frame. Requires the write lock. */
  void publishSizes() {
    long bytes = table.sizeBytes() + times.sizeBytes() + replicas.sizeBytes();
    for (PartDictionary dictionary : dictionaries) {
      bytes += dictionary.sizeBytes();
    }
    int stored = Math.clamp(labelBytes / LABEL_BYTES_PER_SERIES, table.size(), Integer.MAX_VALUE);
    int counted = counted(table.size(), copies);
    int weight = (int) ((long) stored * counted / Math.max(1, table.size()));
    size = new Size(table.size(), counted, metrics.seriesOfLargestGroup(), weight, stored, bytes);
    buffer.publishExtent();
  }

  /**
   * The generation's usage of the server-wide limit: its counted series, or more if the labels are
   * long. Depends only on the definitions. Requires no lock.
   */
  public int weight() {
    return size.weight;
  }

  /** The weight without the overflow series. Must not be called while a frame is applied. */
  public int weightWithoutOverflow() {
    return (int)
        ((long) weight() * (table.size() - overflowSeriesCount) / Math.max(1, table.size()));
  }

  /**
   * Estimates the weight with one more series, whose new parts also add terms. Requires the write
   * lock.
   */
  long weightWith(long newPartBytes, boolean isCopy) {
    long series = table.size() + 1L;
    long stored = Math.max(series, (labelBytes + 2 * newPartBytes) / LABEL_BYTES_PER_SERIES);
    return stored * countedWith(isCopy) / series;
  }

  /**
   * The series that would count towards the limits with one more. Copies are free, but they need
   * memory, so at least half of all series count. Requires the write lock.
   */
  int countedWith(boolean isCopy) {
    return counted(table.size() + 1, copies + (isCopy ? 1 : 0));
  }

  private static int counted(int series, int copies) {
    return series - Math.min(copies, series / 2);
  }

  /**
   * Whether some copies count only because series without the label came before them. Must not be
   * called while a frame is applied.
   */
  boolean hasReplacedSeries() {
    return copies > table.size() / 2 && replicas.hasGainedLabel();
  }

  /** The memory of all parts. Requires the write lock. */
  long partBytes() {
    return partBytes;
  }

  /** Extends the time range of a series. Requires the write lock. */
  void observe(int series, long leastTime, long greatestTime) {
    if (leastTime < leastTime(series)) {
      times.set(2 * series, leastTime);
    }
    if (greatestTime > greatestTime(series)) {
      times.set(2 * series + 1, greatestTime);
    }
  }

  /** Whether no point was ever accepted. Must not be called while a frame is applied. */
  public boolean isEmpty() {
    return table.size() == 0;
  }

  /**
   * Restores the definitions of an increment after a restart. Call it oldest increment first, and
   * before other threads use the generation.
   */
  public void restore(Definitions definitions) {
    for (PartKind kind : PartKind.all()) {
      int ordinal = definitions.firstPart(kind);
      for (byte[] part : definitions.parts(kind)) {
        put(kind, ordinal++, part);
      }
    }
    skipTo(definitions.firstSeries());
    for (int[] parts : definitions.series()) {
      if (hasParts(parts)) {
        add(parts);
      } else {
        skipTo(table.size() + 1);
      }
    }
    restoreDescribed(definitions.described());
    publishSizes();
    newDefinitions = emptyDefinitions();
  }

  /** The numbers of series that were lost to corruption must not be reused. */
  private void skipTo(int series) {
    while (table.size() < series) {
      setTimes(table.size(), Long.MAX_VALUE, Long.MIN_VALUE);
      table.skip();
    }
  }

  private void restoreDescribed(ImmutableIntArray pairs) {
    for (int i = 0; i < pairs.length(); i += 2) {
      if (isDefined(pairs.get(i)) && hasPart(PartKind.METRIC, pairs.get(i + 1))) {
        table.describe(pairs.get(i), pairs.get(i + 1));
      }
    }
  }

  private Definitions emptyDefinitions() {
    int[] sizes = new int[PartKind.COUNT];
    Arrays.setAll(sizes, i -> dictionaries[i].size());
    return new Definitions(sizes, table.size());
  }

  private boolean hasParts(int[] parts) {
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      if (!dictionaries[kind].has(parts[kind])) {
        return false;
      }
    }
    return true;
  }

  /** Requires the read lock. */
  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    return dictionary(kind).has(ordinal);
  }

  /** Extends the time range of a series by its range in an increment, after {@link #restore}. */
  public void restoreTimes(int series, long leastTime, long greatestTime) {
    if (isDefined(series)) {
      observe(series, leastTime, greatestTime);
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
      series.stream().forEach(each -> setTimes(each, leastTimes[each], greatestTimes[each]));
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
    return table.isDefined(series);
  }

  /** Requires the read lock. */
  public PointShape shape(int series) {
    return metrics.shape(ordinal(PartKind.METRIC, series));
  }

  /** Requires the read lock. */
  public long leastTime(int series) {
    return times.at(2 * series);
  }

  /** Requires the read lock. */
  public long greatestTime(int series) {
    return times.at(2 * series + 1);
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
    return table.size();
  }

  /** Requires the read lock. */
  @Override
  public int seriesCount(PartKind kind, int ordinal) {
    return table.count(kind, ordinal);
  }

  /** Requires the read lock. */
  @Override
  public boolean anySeries(PartKind kind, int ordinal, IntPredicate test) {
    return table.anySeries(kind, ordinal, test);
  }

  @Override
  public boolean isSorted() {
    return false;
  }

  /**
   * Requires the read lock. Between two holds of it, a series can get metadata, and so another
   * metric of the same name and shape.
   */
  @Override
  public int ordinal(PartKind kind, int series) {
    return table.ordinal(kind, series);
  }

  /** A snapshot of the defined series. Acquires the read lock. */
  public KnownSeries knownSeries() {
    return whileLocked(() -> new KnownSeries(table, metrics, dictionaries));
  }

  /**
   * Appends a series' points among the first {@code count} of a buffer, in arrival order. Requires
   * the read lock.
   */
  public void read(
      PointBuffer from, int count, int series, PointReader reader, SeriesPoints.Builder into) {
    for (int point : from.pointsOf(series, count)) {
      from.appendTo(into, point, reader);
    }
  }

  /**
   * As {@link #read}, for the numbers in a time range. Appends nothing and returns false unless
   * they are in order, without flags or exemplars, and of one type and start time.
   */
  public boolean readNumbers(
      PointBuffer from,
      int count,
      int series,
      long startUnixNanos,
      long endUnixNanos,
      NumberBuffer into) {
    return BufferedNumbers.read(
        from, from.lastOf(series, count), startUnixNanos, endUnixNanos, into);
  }

  /**
   * Counts a series' points in a time range without decoding them. Returns -1 unless their
   * timestamps increase, because a repeated one counts once. Requires the read lock.
   *
   * @param buffers oldest first
   */
  public int countInOrder(
      List<Frozen> buffers, int series, long startUnixNanos, long endUnixNanos) {
    int count = 0;
    long later = Long.MAX_VALUE;
    for (int i = buffers.size() - 1; i >= 0; i--) {
      PointBuffer from = buffers.get(i).buffer;
      for (int point = from.lastOf(series, buffers.get(i).count);
          point >= 0;
          point = from.previous(point)) {
        long time = from.time(point);
        if (time >= later) {
          return -1;
        }
        count += time >= startUnixNanos && time < endUnixNanos ? 1 : 0;
        later = time;
      }
    }
    return count;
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
    IncrementOrder.forEachSeries(knownSeries(), frozen.buffer(), reader, visitor);
  }

  /** Sorts ascending series numbers into the order of an increment. */
  public int[] inOrder(int[] series) {
    return IncrementOrder.sort(knownSeries(), series);
  }
}
