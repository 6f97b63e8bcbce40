package io.heliograph.storage.page.codec;

import io.heliograph.storage.encoding.BitPacking;
import io.heliograph.storage.encoding.ByteInput;

/** Frame-of-reference encoded integers, as written by {@link IntegerCodec}. Immutable. */
final class PackedIntegers implements StoredIntegers {

  private final byte[] source;
  private final int count;
  private final long minimum;
  private final long step;

  /** For each block: its start offset, its base value and its bit width. */
  private final int[] starts;

  private final long[] bases;
  private final byte[] widths;

  private PackedIntegers(byte[] source, int count, long minimum, long step, int[] starts) {
    this.source = source;
    this.count = count;
    this.minimum = minimum;
    this.step = step;
    this.starts = starts;
    this.bases = new long[starts.length];
    this.widths = new byte[starts.length];
  }

  /** Reads the headers of all blocks, and leaves their numbers packed. */
  static PackedIntegers read(ByteInput in, int count) {
    int blocks = Math.ceilDiv(count, IntegerCodec.BLOCK);
    PackedIntegers packed =
        new PackedIntegers(in.array(), count, in.zigzag(), in.varint(), new int[blocks]);
    for (int block = 0; block < blocks; block++) {
      packed.bases[block] = in.varint();
      int width = BitPacking.readWidth(in);
      packed.widths[block] = (byte) width;
      packed.starts[block] = in.skip(BitPacking.sizeBytes(packed.size(block), width));
    }
    return packed;
  }

  private int size(int block) {
    return Math.min(IntegerCodec.BLOCK, count - block * IntegerCodec.BLOCK);
  }

  @Override
  public int count() {
    return count;
  }

  @Override
  public long sizeBytes() {
    return source.length + (long) (Integer.BYTES + Long.BYTES + 1) * starts.length;
  }

  @Override
  public long at(int index) {
    int block = index / IntegerCodec.BLOCK;
    int position = index % IntegerCodec.BLOCK;
    long number = BitPacking.at(source, starts[block], position, widths[block]);
    return (bases[block] + number) * step + minimum;
  }

  @Override
  public void unpack(long[] target, int at) {
    for (int block = 0; block < starts.length; block++) {
      unpack(block, target, at + block * IntegerCodec.BLOCK);
    }
  }

  private void unpack(int block, long[] target, int from) {
    int size = size(block);
    BitPacking.unpack(source, starts[block], target, from, size, widths[block], bases[block]);
    if (step != 1 || minimum != 0) {
      IntegerCodec.unscale(target, from, size, minimum, step);
    }
  }

  @Override
  public void scan(Visitor visitor) {
    long[] block = new long[IntegerCodec.BLOCK];
    for (int i = 0; i < starts.length; i++) {
      unpack(i, block, 0);
      visitor.block(block, size(i), i * IntegerCodec.BLOCK);
    }
  }
}
