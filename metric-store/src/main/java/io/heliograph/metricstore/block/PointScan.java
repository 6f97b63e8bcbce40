package io.heliograph.metricstore.block;

import static io.heliograph.metricstore.block.BlockLayout.FRAME_HEADER_BYTES;

import com.google.common.base.Suppliers;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.paged.NumberPage;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Reads the points and exemplars of one block. Caches a bounded number of recent pages and decoded
 * time columns, because adjacent series share them. Confined to one thread.
 */
public final class PointScan {

  private static final int CACHED_TIMES_MAX = 1 << 18;

  /** The cached timestamps of all scans that one thread uses together. */
  private static final int SHARED_TIMES_MAX = 1 << 21;

  /** Exemplar pages are expensive to decompress, and a merge revisits them in another order. */
  private static final int EXEMPLAR_PAGES_MAX = 32;

  /** Sparse series, such as those of rare operations, share times with series far from them. */
  private static final int TIME_PAGES_MAX = 16;

  private final BlockReader block;
  private final BlockIndex index;
  private final Supplier<ExemplarIndex> exemplars;
  private final ChunkDecoder chunks = new ChunkDecoder();
  private final VectorDecoder times = new VectorDecoder();
  private final SummaryDecoder summaries = new SummaryDecoder();
  private final Map<Integer, long[]> timeColumns = new HashMap<>();
  private final Map<Integer, TimeHours> timeHours = new HashMap<>();
  private final ChunkPages pages;
  private final FrameCache summaryPages = new FrameCache(1);
  private final FrameCache timePages = new FrameCache(TIME_PAGES_MAX);
  private final FrameCache exemplarPages = new FrameCache(EXEMPLAR_PAGES_MAX);
  private final IntFunction<long[]> timeColumnByNumber = this::timeColumn;
  private int lastColumn = -1;
  private long[] lastTimes = new long[0];
  private int cachedTimes;
  private int cachedTimesMax = CACHED_TIMES_MAX;
  private long pagesRead;
  private long bytesRead;

  public PointScan(BlockReader block) {
    this(block, block.index(), Suppliers.memoize(block::exemplarIndex));
  }

  private PointScan(BlockReader block, BlockIndex index, Supplier<ExemplarIndex> exemplars) {
    this.block = block;
    this.index = index;
    this.exemplars = exemplars;
    this.pages = new ChunkPages(block, index, this::countPage);
  }

  /** Creates a scan for a merge, which needs the block's indexes once and does not cache them. */
  public static PointScan forMerge(BlockReader block) {
    return new PointScan(
        block, block.uncachedIndex(), Suppliers.memoize(() -> block.loadExemplarIndex(false)));
  }

  /** The same for a merge that does not read in order, and needs more pages of the index. */
  public static PointScan forMerge(BlockReader block, long cacheBytes) {
    return new PointScan(
        block,
        block.openIndex(new PageCache(cacheBytes)),
        Suppliers.memoize(() -> block.loadExemplarIndex(false)));
  }

  /** Creates a scan of the same block for another thread. */
  public PointScan fork() {
    return new PointScan(block, index, exemplars);
  }

  /** Shrinks the cache of timestamps, because the thread uses this many scans together. */
  public void shareCacheAmong(int scans) {
    cachedTimesMax = Math.min(CACHED_TIMES_MAX, SHARED_TIMES_MAX / scans);
  }

  /** Decodes later points with empty lists. */
  public void skipLists() {
    chunks.skipLists();
  }

  public BlockReader block() {
    return block;
  }

  public BlockIndex index() {
    return index;
  }

  /** The approximate memory of the pages and timestamps that the scan holds now. */
  public long sizeBytes() {
    return pages.sizeBytes()
        + summaryPages.sizeBytes
        + timePages.sizeBytes
        + exemplarPages.sizeBytes
        + (long) Long.BYTES * cachedTimes;
  }

  public long pagesRead() {
    return pagesRead;
  }

  public long bytesRead() {
    return bytesRead;
  }

  /**
   * Reads the points of a series' row.
   *
   * @throws io.heliograph.base.file.CorruptFileException if the bytes are corrupt
   */
  public SeriesPoints read(int row, PointShape shape, boolean withExemplars) {
    return read(row, shape, withExemplars, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /**
   * Reads the points of a series' row in {@code [startUnixNanos, endUnixNanos)}.
   *
   * @throws io.heliograph.base.file.CorruptFileException if the bytes are corrupt
   */
  public SeriesPoints read(
      int row, PointShape shape, boolean withExemplars, long startUnixNanos, long endUnixNanos) {
    long offset = pages.seek(row);
    SeriesPoints points =
        block.decode(
            offset,
            () ->
                chunks.decode(
                    pages.chunk(row), shape, timeColumnByNumber, startUnixNanos, endUnixNanos));
    return withExemplars && points.size() > 0 && block.mayHaveExemplars(row)
        ? withExemplars(row, points)
        : points;
  }

  /**
   * Appends the numbers of a series' row in {@code [startUnixNanos, endUnixNanos)} to a buffer.
   *
   * @throws io.heliograph.base.file.CorruptFileException if the bytes are corrupt; nothing was
   *     appended then
   */
  public void readNumbers(int row, long startUnixNanos, long endUnixNanos, NumberBuffer into) {
    if (!readPlainNumbers(row, startUnixNanos, endUnixNanos, into)) {
      into.add(read(row, PointShape.NUMBER, false, startUnixNanos, endUnixNanos));
    }
  }

  /**
   * As {@link #readNumbers}, if the row's points have no flags, one value type and one start time.
   *
   * @return false for any other row; nothing is appended in that case
   */
  public boolean readPlainNumbers(
      int row, long startUnixNanos, long endUnixNanos, NumberBuffer into) {
    long offset = pages.seek(row);
    return block.decode(
        offset,
        () ->
            chunks.decodeNumbers(
                pages.chunk(row), timeColumnByNumber, startUnixNanos, endUnixNanos, into));
  }

  private void countPage(int payloadBytes) {
    pagesRead++;
    bytesRead += payloadBytes + FRAME_HEADER_BYTES;
  }

  private long[] timeColumn(int column) {
    if (column != lastColumn) {
      lastTimes = findTimeColumn(column);
      lastColumn = column;
    }
    return lastTimes;
  }

  private long[] findTimeColumn(int column) {
    long[] cached = timeColumns.get(column);
    if (cached != null) {
      return cached;
    }
    ByteInput in = encodedTimes(column);
    long[] decoded =
        TimeColumnWriter.decodeShared(
            times, in, index.timeColumns.intAt(IndexLayout.COUNT, column));
    makeRoom(decoded.length);
    timeColumns.put(column, decoded);
    return decoded;
  }

  private ByteInput encodedTimes(int column) {
    NumberPage locations = index.timeColumns.pageOf(column);
    byte[] page = timePages.at(index.pageOffset(locations.intAt(IndexLayout.PAGE, column)), false);
    return new ByteInput(page, locations.intAt(IndexLayout.POSITION, column));
  }

  private void makeRoom(int timeCount) {
    if (cachedTimes + timeCount > cachedTimesMax) {
      timeColumns.clear();
      timeHours.clear();
      cachedTimes = 0;
    }
    cachedTimes += timeCount;
  }

  /**
   * Reads the timestamps of a series' row. Series share the array, so it must not be modified.
   *
   * @throws io.heliograph.base.file.CorruptFileException if the bytes are corrupt
   */
  public long[] times(int row) {
    long offset = pages.seek(row);
    return block.decode(offset, () -> chunks.times(pages.chunk(row), timeColumnByNumber));
  }

  /**
   * Reads the hourly summaries of a series' row, oldest first; empty if the block has none. If the
   * values decrease anywhere, {@link PointSummary#fallen} is NaN.
   *
   * @throws io.heliograph.base.file.CorruptFileException if the bytes are corrupt
   */
  public List<PointSummary> summaries(int row) {
    long offset = index.summaryOffset(index.page(row));
    if (offset == 0) {
      return List.of();
    }
    ByteInput ofPage = new ByteInput(summaryPages.at(offset, false));
    return block.decode(
        offset, () -> summaries.decode(ofPage, index.chunkInPage(row), this::timeHours));
  }

  private TimeHours timeHours(int column) {
    TimeHours cached = timeHours.get(column);
    if (cached == null) {
      ByteInput in = encodedTimes(column);
      in.size();
      cached = TimeHours.decode(times, in);
      makeRoom(3 * cached.size());
      timeHours.put(column, cached);
    }
    return cached;
  }

  /** Whether a series' row has exemplars. */
  public boolean hasExemplars(int row) {
    if (!block.mayHaveExemplars(row)) {
      return false;
    }
    ExemplarIndex all = exemplars.get();
    return all.firstOf(row, Long.MIN_VALUE) < all.firstOf(row + 1, Long.MIN_VALUE);
  }

  /** Whether an exemplar of a row matches, given the time of its point and its OTLP bytes. */
  public boolean hasExemplar(int row, BiPredicate<Long, byte[]> matches) {
    ExemplarIndex all = exemplars.get();
    return IntStream.range(all.firstOf(row, Long.MIN_VALUE), all.firstOf(row + 1, Long.MIN_VALUE))
        .anyMatch(each -> matches.test(all.pointTime(each), exemplar(each)));
  }

  private SeriesPoints withExemplars(int row, SeriesPoints points) {
    ExemplarIndex exemplars = this.exemplars.get();
    int next = exemplars.firstOf(row, points.timeUnixNanos(0));
    int end = exemplars.firstOf(row, points.timeUnixNanos(points.size() - 1) + 1);
    if (next == end) {
      return points;
    }
    SeriesPoints.Builder builder = new SeriesPoints.Builder(points.shape(), points.size());
    builder.copy(points, 0, points.size());
    while (next < end) {
      long time = exemplars.pointTime(next);
      ByteOutput ofPoint = new ByteOutput(128);
      for (; next < end && exemplars.pointTime(next) == time; next++) {
        ofPoint.byteString(exemplar(next));
      }
      builder.exemplarsAt(time, ofPoint.toByteArray());
    }
    return builder.build();
  }

  /** The OTLP bytes of an exemplar of the block. */
  public byte[] exemplar(int exemplar) {
    ExemplarIndex exemplars = this.exemplars.get();
    long offset = exemplars.pageOffsets[exemplars.pages[exemplar]];
    byte[] page = exemplarPages.at(offset, true);
    return block.decode(
        offset, () -> new ByteInput(page, exemplars.offsets[exemplar]).byteString());
  }

  /** A cache of the most recently read frames. */
  private final class FrameCache {

    private final int max;
    private final SequencedMap<Long, byte[]> payloads = new LinkedHashMap<>();
    private long sizeBytes;

    FrameCache(int max) {
      this.max = max;
    }

    byte[] at(long offset, boolean isCompressed) {
      byte[] cached = payloads.get(offset);
      if (cached != null) {
        return cached;
      }
      byte[] payload =
          isCompressed ? block.frames().compressedFrame(offset) : block.frames().frame(offset);
      countPage(payload.length);
      if (payloads.size() == max) {
        sizeBytes -= payloads.pollFirstEntry().getValue().length;
      }
      payloads.put(offset, payload);
      sizeBytes += payload.length;
      return payload;
    }
  }
}
