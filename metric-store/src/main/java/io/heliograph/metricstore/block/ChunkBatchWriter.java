package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.paged.Spill;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Encodes points as in a block, for a batch that is kept in memory or sent to another server. Read
 * by {@link ChunkBatchReader}. Confined to one thread.
 */
public final class ChunkBatchWriter {

  private final TimeColumnWriter times = new TimeColumnWriter(Effort.FAST, Spill.inMemory());
  private final ChunkEncoder chunks = new ChunkEncoder(Effort.FAST, times);
  private final IdentityHashMap<long[], Integer> columnOfArray = new IdentityHashMap<>();
  private final ByteOutput out = new ByteOutput(1 << 10);
  private int countedColumns;
  private long sizeBytes;

  /**
   * Encodes the points of a series, followed by their exemplars if they have any.
   *
   * @param points the points; must not be empty
   * @param resource any small number from 0 that is equal for the series of one resource
   */
  public byte[] chunk(SeriesPoints points, int resource) {
    out.clear();
    var _ = chunks.encode(points, resource, out);
    int chunkBytes = out.length();
    for (int i = 0; points.hasExemplars() && i < points.size(); i++) {
      if (points.exemplars(i).length > 0) {
        out.u64(points.timeUnixNanos(i));
        out.byteString(points.exemplars(i));
      }
    }
    ByteOutput prefixed = new ByteOutput(out.length() + Integer.BYTES + 1);
    prefixed.varint(chunkBytes);
    prefixed.bytes(out);
    sizeBytes += prefixed.length();
    return prefixed.toByteArray();
  }

  /** Returns the number of a column with these timestamps, of which there is at least one. */
  public int timeColumn(long[] unixNanos, int resource) {
    return columnOfArray.computeIfAbsent(
        unixNanos, _ -> times.add(resource, unixNanos, unixNanos.length));
  }

  /** The size of all chunks and time columns so far. */
  public long sizeBytes() {
    while (countedColumns < times.columnCount()) {
      sizeBytes += times.column(countedColumns++).length;
    }
    return sizeBytes;
  }

  /** The time columns that the chunks share. */
  public List<byte[]> timeColumns() {
    List<byte[]> columns = new ArrayList<>();
    for (int column = 0; column < times.columnCount(); column++) {
      out.clear();
      out.varint(times.pointCount(column));
      out.bytes(times.column(column));
      columns.add(out.toByteArray());
    }
    return columns;
  }
}
