package io.heliograph.logql.page;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Comparator;

/**
 * The sort key of a line: its time, then its position in the ingest log.
 *
 * @param index index of the line within the frame at {@code offset}
 */
public record LinePosition(long unixNanos, int partition, long offset, int index)
    implements Comparable<LinePosition> {

  private static final Comparator<LinePosition> ORDER =
      Comparator.comparingLong(LinePosition::unixNanos)
          .thenComparingInt(LinePosition::partition)
          .thenComparingLong(LinePosition::offset)
          .thenComparingInt(LinePosition::index);

  @Override
  public int compareTo(LinePosition other) {
    return ORDER.compare(this, other);
  }

  /** Encodes the position for another server. */
  public void writeTo(ByteOutput out) {
    out.u64(unixNanos);
    out.varint(partition);
    out.varint(offset);
    out.varint(index);
  }

  /** Decodes the output of {@link #writeTo}. */
  public static LinePosition readFrom(ByteInput in) {
    return new LinePosition(in.u64(), in.size(), in.varint(), in.size());
  }
}
