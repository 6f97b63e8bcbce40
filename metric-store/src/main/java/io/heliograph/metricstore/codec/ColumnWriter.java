package io.heliograph.metricstore.codec;

import io.heliograph.base.encoding.ByteOutput;

/**
 * Encodes a column of integers incrementally, to limit memory use. Read by {@link VectorColumns}.
 * Confined to one thread.
 */
public final class ColumnWriter {

  private final VectorEncoder encoder;
  private final long[] vector = new long[VectorEncoder.LENGTH];
  private final ByteOutput encoded = new ByteOutput(VectorEncoder.LENGTH);
  private int count;

  /**
   * @param encoder may be shared with other columns
   */
  public ColumnWriter(VectorEncoder encoder) {
    this.encoder = encoder;
  }

  public void add(long value) {
    if (count == vector.length) {
      encode();
    }
    vector[count++] = value;
  }

  private void encode() {
    encoder.encodeLongs(vector, 0, count, encoded);
    count = 0;
  }

  /** Writes the whole column. No values may be added afterwards. */
  public void finish(ByteOutput out) {
    if (count > 0) {
      encode();
    }
    out.bytes(encoded);
  }
}
