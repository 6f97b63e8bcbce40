package io.heliograph.metricstore.block;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.metricstore.codec.VectorDecoder;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.search.TimeRange;
import java.util.List;

/** Decodes the output of a {@link ChunkBatchWriter}. Confined to one thread. */
public final class ChunkBatchReader {

  private final List<byte[]> encodedColumns;
  private final ChunkDecoder chunks = new ChunkDecoder();
  private final VectorDecoder vectors = new VectorDecoder();
  private int lastColumn = -1;
  private long[] lastTimes = new long[0];

  public ChunkBatchReader(List<byte[]> timeColumns) {
    this.encodedColumns = timeColumns;
  }

  /** The points of a chunk in a range. */
  public SeriesPoints points(
      byte[] chunk, PointShape shape, TimeRange range, boolean withExemplars) {
    ByteInput in = new ByteInput(chunk);
    SeriesPoints points =
        chunks.decode(
            skipPoints(in), shape, this::timeColumn, range.startUnixNanos(), range.endUnixNanos());
    if (!withExemplars || in.remaining() == 0) {
      return points;
    }
    SeriesPoints.Builder all = new SeriesPoints.Builder(shape, points.size());
    all.copy(points, 0, points.size());
    while (in.remaining() > 0) {
      all.exemplarsAt(in.u64(), in.byteString());
    }
    return all.build();
  }

  /** The timestamps of a chunk. */
  public long[] times(byte[] chunk) {
    return chunks.times(skipPoints(new ByteInput(chunk)), this::timeColumn);
  }

  /** Advances to the exemplars of a chunk, and returns an input for its points. */
  private static ByteInput skipPoints(ByteInput in) {
    int length = in.size();
    int offset = in.position();
    in.skip(length);
    return new ByteInput(in.array(), offset, length);
  }

  /** The timestamps of a column. Consecutive calls for one column return the same array. */
  public long[] timeColumn(int column) {
    if (column != lastColumn) {
      ByteInput in = new ByteInput(encodedColumns.get(column));
      int count = in.size();
      lastTimes = TimeColumnWriter.decodeShared(vectors, in, count);
      lastColumn = column;
    }
    return lastTimes;
  }
}
