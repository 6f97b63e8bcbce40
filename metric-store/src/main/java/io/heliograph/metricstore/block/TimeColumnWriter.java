package io.heliograph.metricstore.block;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.metricstore.paged.Spill;
import io.heliograph.storage.table.LongMap;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * Writes the time columns of a block. Series of one resource are exported together and have the
 * same timestamps, so a column is written once and each series refers to it.
 *
 * <p>Confined to one thread.
 */
final class TimeColumnWriter {

  /** The number of a resource's recent columns to search for a superset of a series' timestamps. */
  private static final int CANDIDATES = 4;

  /** How a series' times match a column. */
  sealed interface Match {

    /** All times of the column. */
    record Whole(int column) implements Match {}

    /** Times {@code [from, from + count)} of the column. */
    record Range(int column, int from) implements Match {}

    /** The times of the column whose bit is set. */
    // Written at once and never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Subset(int column, byte[] bitmap) implements Match {}

    /** No existing column contains all the timestamps. */
    record None() implements Match {}
  }

  private final VectorEncoder encoder;
  private final VectorDecoder decoder = new VectorDecoder();

  /** The encoded columns. Each series may have its own, so they need not fit into the heap. */
  private final Spill columns;

  /** Columns by the hash of their resource and timestamps. */
  private final LongMap byTimes = new LongMap(16);

  private int columnCount;
  private int[] counts = {};

  /** By resource: its newest column plus 1, or 0. */
  private int[] newest = {};

  /** By column: the previous column of its resource, or -1. */
  private int[] previous = {};

  private final BitSet withHours = new BitSet();
  private int lastHoursColumn = -1;
  private Optional<TimeHours> lastHours = Optional.empty();
  private final ByteOutput scratch = new ByteOutput(1024);
  private final ByteOutput hourScratch = new ByteOutput(256);

  /** The last match of a whole column. The next series usually has the same timestamps. */
  private Match.Whole last = new Match.Whole(-1);

  private int lastResource = -1;
  private long[] lastTimes = new long[0];

  TimeColumnWriter(Effort effort, Spill columns) {
    this.columns = columns;
    encoder = new VectorEncoder(effort);
  }

  int columnCount() {
    return columnCount;
  }

  byte[] column(int column) {
    return columns.read(column);
  }

  int pointCount(int column) {
    return counts[column];
  }

  /** The hours of a column; empty if it has too few timestamps for summaries. */
  Optional<TimeHours> hours(int column) {
    if (!withHours.get(column)) {
      return Optional.empty();
    }
    if (column != lastHoursColumn) {
      byte[] encoded = new ByteInput(columns.read(column)).byteString();
      lastHours = Optional.of(TimeHours.decode(decoder, new ByteInput(encoded)));
      lastHoursColumn = column;
    }
    return lastHours;
  }

  /** Finds the column that has these times, or adds it. */
  Match match(int resource, long[] times, int count) {
    if (resource == lastResource
        && Arrays.equals(lastTimes, 0, lastTimes.length, times, 0, count)) {
      return last;
    }
    long key = hash(resource, times, count);
    int known = byTimes.get(key);
    if (known != LongMap.ABSENT
        && Arrays.equals(decode(known), 0, counts[known], times, 0, count)) {
      return cacheWholeMatch(known, resource, times, count);
    }
    Match partial = partialMatch(resource, times, count);
    if (!(partial instanceof Match.None)) {
      return partial;
    }
    int column = add(resource, times, count);
    byTimes.putIfAbsent(key, column);
    return cacheWholeMatch(column, resource, times, count);
  }

  private Match cacheWholeMatch(int column, int resource, long[] times, int count) {
    last = new Match.Whole(column);
    lastResource = resource;
    lastTimes = Arrays.copyOf(times, count);
    return last;
  }

  private Match partialMatch(int resource, long[] times, int count) {
    int column = resource < newest.length ? newest[resource] - 1 : -1;
    for (int tried = 0; tried < CANDIDATES && column >= 0; tried++, column = previous[column]) {
      if (counts[column] > count && counts[column] / Byte.SIZE < count) {
        Match match = partialMatch(column, decode(column), times, count);
        if (!(match instanceof Match.None)) {
          return match;
        }
      }
    }
    return new Match.None();
  }

  private static Match partialMatch(int column, long[] columnTimes, long[] times, int count) {
    int from = Arrays.binarySearch(columnTimes, times[0]);
    if (from < 0) {
      return new Match.None();
    }
    if (from + count <= columnTimes.length
        && Arrays.equals(columnTimes, from, from + count, times, 0, count)) {
      return new Match.Range(column, from);
    }
    byte[] bitmap = new byte[(columnTimes.length + 7) >>> 3];
    int next = 0;
    for (int i = from; i < columnTimes.length && next < count; i++) {
      if (columnTimes[i] == times[next]) {
        bitmap[i >>> 3] |= (byte) (1 << (i & 7));
        next++;
      } else if (columnTimes[i] > times[next]) {
        return new Match.None();
      }
    }
    return next == count ? new Match.Subset(column, bitmap) : new Match.None();
  }

  /** Adds a column and returns its number. */
  int add(int resource, long[] times, int count) {
    Optional<TimeHours> ofColumn = TimeHours.of(times, count);
    hourScratch.clear();
    ofColumn.ifPresent(found -> found.encode(encoder, hourScratch));
    scratch.clear();
    scratch.byteString(hourScratch);
    encode(encoder, times, count, scratch);
    int column = columns.add(scratch.toByteArray());
    columnCount++;
    counts = Ints.ensureCapacity(counts, columnCount, column / 2);
    previous = Ints.ensureCapacity(previous, columnCount, column / 2);
    newest = Ints.ensureCapacity(newest, resource + 1, resource / 2);
    counts[column] = count;
    withHours.set(column, ofColumn.isPresent());
    previous[column] = newest[resource] - 1;
    newest[resource] = column + 1;
    return column;
  }

  private long[] decode(int column) {
    return decodeShared(decoder, new ByteInput(columns.read(column)), counts[column]);
  }

  private static long hash(int resource, long[] times, int count) {
    Hasher hasher = Hashing.murmur3_128().newHasher().putInt(resource);
    for (int i = 0; i < count; i++) {
      hasher.putLong(times[i]);
    }
    return hasher.hash().asLong();
  }

  static void encode(VectorEncoder encoder, long[] times, int count, ByteOutput out) {
    for (int from = 0; from < count; from += VectorEncoder.LENGTH) {
      encoder.encodeTimes(times, from, Math.min(VectorEncoder.LENGTH, count - from), out);
    }
  }

  /** Decodes the timestamps of a shared column, skipping the hours that precede them. */
  static long[] decodeShared(VectorDecoder decoder, ByteInput in, int count) {
    in.skip(in.size());
    return VectorColumns.decode(decoder, in, count);
  }
}
