package io.heliograph.metricstore.block;

import com.google.common.base.Suppliers;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesOfParts;
import io.heliograph.metricstore.index.SortedTerms;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.series.SeriesParts;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * A block's in-memory series index: the chunk location and time range of each series, and for a
 * sealed block also its parts and their terms. Immutable.
 */
public final class BlockIndex implements SeriesIndex {

  private final Supplier<SeriesOfParts> postings = Suppliers.memoize(() -> SeriesOfParts.of(this));

  /** Maximum number of entries per row in the dense table of rows by series number. */
  private static final int DENSE_ENTRIES_PER_ROW = 4;

  private final byte[][][] parts = new byte[PartKind.COUNT][][];
  private final long[][][] hashes = new long[PartKind.COUNT][][];
  private final SortedTerms[] terms = new SortedTerms[PartKind.COUNT];
  private final int[][] ordinals = new int[PartKind.COUNT][];
  private final int[] numbers;

  /** An increment's rows by series number, -1 for none; empty if the numbers are too sparse. */
  private final int[] denseRows;

  /** The sparse alternative, sorted: series number in the high 32 bits, row in the low 32 bits. */
  private final long[] rowsByNumber;

  final long[] pageOffsets;

  /** The offset of each page's summaries; 0 if the page has none. */
  final long[] summaryOffsets;

  final int[] timePages;
  final int[] timeOffsets;
  final int[] timeCounts;
  final int[] pages;
  final int[] offsets;
  private final int[] counts;
  private final long[] firstTimes;
  private final long[] lastTimes;
  private final long sizeBytes;

  /**
   * @param partSection read only if {@code isSealed}
   * @param termSection read only if {@code isSealed}
   */
  BlockIndex(
      boolean isSealed,
      ByteInput partSection,
      ByteInput seriesSection,
      ByteInput termSection,
      ByteInput pageSection) {
    VectorDecoder decoder = new VectorDecoder();
    int rows = seriesSection.size();
    numbers = isSealed ? new int[0] : VectorColumns.decodeInts(decoder, seriesSection, rows);
    denseRows = denseRows(numbers);
    rowsByNumber = denseRows.length > 0 ? new long[0] : rowsByNumber(numbers);
    for (PartKind kind : PartKind.all()) {
      int i = kind.index();
      ordinals[i] = isSealed ? VectorColumns.decodeInts(decoder, seriesSection, rows) : new int[0];
      parts[i] = isSealed ? readParts(partSection) : new byte[0][];
      hashes[i] = new long[parts[i].length][];
      terms[i] = readTerms(isSealed ? termSection : new ByteInput(new byte[] {1, 0}));
    }
    pages = VectorColumns.decodeInts(decoder, seriesSection, rows);
    offsets = VectorColumns.decodeInts(decoder, seriesSection, rows);
    counts = VectorColumns.decodeInts(decoder, seriesSection, rows);
    firstTimes = VectorColumns.decode(decoder, seriesSection, rows);
    lastTimes = VectorColumns.decode(decoder, seriesSection, rows);
    pageOffsets = VectorColumns.decode(decoder, pageSection, pageSection.size());
    summaryOffsets = VectorColumns.decode(decoder, pageSection, pageOffsets.length);
    int timeColumns = pageSection.size();
    timePages = VectorColumns.decodeInts(decoder, pageSection, timeColumns);
    timeOffsets = VectorColumns.decodeInts(decoder, pageSection, timeColumns);
    timeCounts = VectorColumns.decodeInts(decoder, pageSection, timeColumns);
    sizeBytes = memory();
  }

  private static int[] denseRows(int[] numbers) {
    long entries = Arrays.stream(numbers).max().orElse(-1) + 1L;
    if (entries > (long) DENSE_ENTRIES_PER_ROW * numbers.length) {
      return new int[0];
    }
    int[] rows = new int[(int) entries];
    Arrays.fill(rows, -1);
    for (int row = 0; row < numbers.length; row++) {
      rows[numbers[row]] = row;
    }
    return rows;
  }

  private static long[] rowsByNumber(int[] numbers) {
    long[] rows = new long[numbers.length];
    for (int row = 0; row < rows.length; row++) {
      rows[row] = (long) numbers[row] << Integer.SIZE | row;
    }
    Arrays.sort(rows);
    return rows;
  }

  private static byte[][] readParts(ByteInput in) {
    byte[][] parts = new byte[in.count()][];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = in.byteString();
    }
    return parts;
  }

  private static SortedTerms readTerms(ByteInput in) {
    return SortedTerms.of(in.byteString());
  }

  private long memory() {
    long bytes = 16L * pageOffsets.length + 12L * timePages.length + 52L * counts.length;
    for (PartKind kind : PartKind.all()) {
      bytes += terms[kind.index()].sizeBytes() + 24L * parts[kind.index()].length;
      for (byte[] part : parts[kind.index()]) {
        bytes += 24 + part.length;
      }
    }
    return bytes;
  }

  /** The approximate memory of the index. */
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public int seriesCount() {
    return counts.length;
  }

  @Override
  public int seriesCount(PartKind kind, int ordinal) {
    return postings.get().count(kind, ordinal);
  }

  @Override
  public boolean anySeries(PartKind kind, int ordinal, IntPredicate test) {
    return postings.get().anySeries(kind, ordinal, test);
  }

  @Override
  public boolean isSorted() {
    return true;
  }

  @Override
  public boolean isDefined(int series) {
    return true;
  }

  @Override
  public int partCount(PartKind kind) {
    return parts[kind.index()].length;
  }

  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    return true;
  }

  @Override
  public byte[] part(PartKind kind, int ordinal) {
    return parts[kind.index()][ordinal];
  }

  // Racing threads compute the same hash.
  @Override
  public long[] partHash(PartKind kind, int ordinal) {
    long[][] cached = hashes[kind.index()];
    long[] hash = cached[ordinal];
    if (hash == null) {
      hash = SeriesParts.hash(part(kind, ordinal));
      cached[ordinal] = hash;
    }
    return hash;
  }

  @Override
  public TermLookup terms(PartKind kind) {
    return terms[kind.index()];
  }

  @Override
  public int ordinal(PartKind kind, int series) {
    return ordinals[kind.index()][series];
  }

  /** Returns an increment's row for a series number of its generation; negative if it has none. */
  public int rowOf(int number) {
    if (denseRows.length > 0) {
      return number < denseRows.length ? denseRows[number] : -1;
    }
    // The key never matches, so the insertion point is the number's entry, if there is one.
    int position = -1 - Arrays.binarySearch(rowsByNumber, ((long) number << Integer.SIZE) - 1);
    long found = position < rowsByNumber.length ? rowsByNumber[position] : -1;
    return found >>> Integer.SIZE == number ? (int) found : -1;
  }

  /** The number of an increment's series in its generation. */
  public int number(int row) {
    return numbers[row];
  }

  /** Adds the numbers of an increment's series. */
  public void addNumbers(BitSet target) {
    for (int number : numbers) {
      target.set(number);
    }
  }

  /** The number of chunks before a series' chunk in its page. */
  int chunkInPage(int row) {
    int first = row;
    while (first > 0 && pages[first - 1] == pages[row]) {
      first--;
    }
    return row - first;
  }

  public int pointCount(int row) {
    return counts[row];
  }

  public long firstTime(int row) {
    return firstTimes[row];
  }

  public long lastTime(int row) {
    return lastTimes[row];
  }

  /** Whether the time range of a row's points overlaps {@code [startUnixNanos, endUnixNanos)}. */
  public boolean overlaps(int row, long startUnixNanos, long endUnixNanos) {
    return firstTimes[row] < endUnixNanos && lastTimes[row] >= startUnixNanos;
  }
}
