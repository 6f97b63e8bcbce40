package io.heliograph.metricstore.block;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorColumns;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.codec.VectorEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

  private record Key(int resource, int count, HashCode times) {}

  private final VectorEncoder encoder;
  private final VectorDecoder decoder = new VectorDecoder();
  private final Map<Key, Integer> byTimes = new HashMap<>();
  private final Map<Integer, int[]> recentByResource = new HashMap<>();
  private final List<byte[]> columns = new ArrayList<>();
  private final List<Integer> counts = new ArrayList<>();
  private final List<Optional<TimeHours>> hours = new ArrayList<>();
  private final ByteOutput scratch = new ByteOutput(1024);
  private final ByteOutput hourScratch = new ByteOutput(256);

  /** The last match of a whole column. The next series usually has the same timestamps. */
  private Match.Whole last = new Match.Whole(-1);

  private int lastResource = -1;
  private long[] lastTimes = new long[0];

  TimeColumnWriter(Effort effort) {
    encoder = new VectorEncoder(effort);
  }

  int columnCount() {
    return columns.size();
  }

  byte[] column(int column) {
    return columns.get(column);
  }

  int pointCount(int column) {
    return counts.get(column);
  }

  /** The hours of a column; empty if it has too few timestamps for summaries. */
  Optional<TimeHours> hours(int column) {
    return hours.get(column);
  }

  /** Finds the column that has these times, or adds it. */
  Match match(int resource, long[] times, int count) {
    if (resource == lastResource
        && Arrays.equals(lastTimes, 0, lastTimes.length, times, 0, count)) {
      return last;
    }
    Key key = new Key(resource, count, hash(times, count));
    Integer known = byTimes.get(key);
    if (known != null && Arrays.equals(decode(known), 0, count, times, 0, count)) {
      return cacheWholeMatch(known, resource, times, count);
    }
    Match partial = partialMatch(resource, times, count);
    if (!(partial instanceof Match.None)) {
      return partial;
    }
    int column = add(resource, times, count);
    byTimes.put(key, column);
    return cacheWholeMatch(column, resource, times, count);
  }

  private Match cacheWholeMatch(int column, int resource, long[] times, int count) {
    last = new Match.Whole(column);
    lastResource = resource;
    lastTimes = Arrays.copyOf(times, count);
    return last;
  }

  private Match partialMatch(int resource, long[] times, int count) {
    for (int column : recentByResource.getOrDefault(resource, new int[0])) {
      int columnCount = counts.get(column);
      if (columnCount > count && columnCount / Byte.SIZE < count) {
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
    int column = columns.size();
    columns.add(scratch.toByteArray());
    counts.add(count);
    hours.add(ofColumn);
    int[] recent = recentByResource.getOrDefault(resource, new int[0]);
    int kept = Math.min(recent.length, CANDIDATES - 1);
    int[] updated = new int[kept + 1];
    updated[0] = column;
    System.arraycopy(recent, 0, updated, 1, kept);
    recentByResource.put(resource, updated);
    return column;
  }

  private long[] decode(int column) {
    return decodeShared(decoder, new ByteInput(columns.get(column)), counts.get(column));
  }

  private static HashCode hash(long[] times, int count) {
    Hasher hasher = Hashing.murmur3_128().newHasher();
    for (int i = 0; i < count; i++) {
      hasher.putLong(times[i]);
    }
    return hasher.hash();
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
