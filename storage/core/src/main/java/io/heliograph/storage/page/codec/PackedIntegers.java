package io.heliograph.storage.page.codec;

import io.heliograph.base.encoding.BitPacking;
import io.heliograph.base.encoding.ByteInput;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Frame-of-reference encoded integers, as written by {@link IntegerCodec}. The values are
 * immutable. Thread-safe: threads that race build equal indexes.
 */
final class PackedIntegers implements StoredIntegers {

  /** A table of all possible values pays off if it has at most one entry for this many values. */
  private static final int VALUES_PER_TABLE_ENTRY = 2;

  /** A column gets an index after the filters that cost as much, which means that it is cached. */
  private static final int SCANS_BEFORE_INDEX = 6;

  /** Two numbers with fewer bits are added without overflow. */
  private static final int SAFE_BITS = 62;

  private final byte[] source;
  private final int count;
  private final long minimum;
  private final long step;

  /** For each block: its start offset, its base value and its bit width. */
  private final int[] starts;

  private final long[] bases;
  private final byte[] widths;

  private int scans;
  private @Nullable PositionIndex index;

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
    int limit = tableSize();
    boolean mayBeIndexed =
        limit <= count / VALUES_PER_TABLE_ENTRY && count <= PositionIndex.COUNT_MAX;
    return source.length
        + (long) (Integer.BYTES + Long.BYTES + 1) * starts.length
        + (mayBeIndexed ? PositionIndex.sizeBytes(count, limit) : 0);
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

  private void unpack(int block, long[] target, int at) {
    unpack(block, starts[block], size(block), target, at);
  }

  /** Unpacks numbers of a block, beginning with the one at an offset of the source. */
  private void unpack(int block, int start, int size, long[] target, int at) {
    if (step == 1) {
      BitPacking.unpack(source, start, target, at, size, widths[block], bases[block] + minimum);
    } else {
      BitPacking.unpack(source, start, target, at, size, widths[block], bases[block]);
      IntegerCodec.unscale(target, at, size, minimum, step);
    }
  }

  /** The offset in the source of a position that is a multiple of 8. */
  private int start(int position) {
    int block = position / IntegerCodec.BLOCK;
    return starts[block] + position % IntegerCodec.BLOCK / Byte.SIZE * widths[block];
  }

  @Override
  public void read(int first, long selected, long[] target, int at) {
    int block = first / IntegerCodec.BLOCK;
    int start = start(first);
    if (selected == -1L) {
      unpack(block, start, Long.SIZE, target, at);
      return;
    }
    int width = widths[block];
    long base = bases[block] * step + minimum;
    if (BitPacking.inWholeWords(source, start, Long.SIZE, width) == Long.SIZE) {
      BitPacking.select(source, start, width, selected, target, at, step, base);
      return;
    }
    int to = at;
    for (long rest = selected; rest != 0; rest &= rest - 1) {
      target[to++] =
          BitPacking.at(source, start, Long.numberOfTrailingZeros(rest), width) * step + base;
    }
  }

  @Override
  public boolean findByTable(LongPredicate test, long[] positions) {
    int size = tableSize();
    if (size > count / VALUES_PER_TABLE_ENTRY) {
      return false;
    }
    byte[] flags = new byte[size];
    for (int number = 0; number < size; number++) {
      flags[number] = (byte) (test.test(number * step + minimum) ? 1 : 0);
    }
    PositionIndex known = index;
    if (known == null && count <= PositionIndex.COUNT_MAX && scans++ >= SCANS_BEFORE_INDEX) {
      known = new PositionIndex(unscaledNumbers(), size);
      index = known;
    }
    if (known == null) {
      scanFlags(flags, positions);
    } else {
      known.find(flags, positions);
    }
    return true;
  }

  private long[] unscaledNumbers() {
    long[] numbers = new long[count];
    for (int block = 0; block < starts.length; block++) {
      BitPacking.unpack(
          source,
          starts[block],
          numbers,
          block * IntegerCodec.BLOCK,
          size(block),
          widths[block],
          bases[block]);
    }
    return numbers;
  }

  private void scanFlags(byte[] flags, long[] positions) {
    for (int first = 0; first < count; first += Long.SIZE) {
      int block = first / IntegerCodec.BLOCK;
      int start = start(first);
      int size = Math.min(Long.SIZE, count - first);
      int width = widths[block];
      int base = (int) bases[block];
      boolean isNarrow =
          width <= BitPacking.SIXTEEN_IN_WORD_WIDTH
              && size == Long.SIZE
              && start + Long.BYTES * (width + 1) <= source.length;
      positions[first / Long.SIZE] =
          isNarrow
              ? narrowFlags(start, width, flags, base)
              : BitPacking.flags(source, start, size, width, flags, base);
    }
  }

  /** Searches 64 numbers for each flagged value, or for each other one if those are fewer. */
  private long narrowFlags(int start, int width, byte[] flags, int base) {
    int valueCount = 1 << width;
    int flagged = 0;
    for (int value = 0; value < valueCount; value++) {
      flagged |= flags[base + value] << value;
    }
    boolean isInverted = 2 * Integer.bitCount(flagged) > valueCount;
    long found = 0;
    for (int rest = isInverted ? flagged ^ ((1 << valueCount) - 1) : flagged;
        rest != 0;
        rest &= rest - 1) {
      found |= BitPacking.equalTo(source, start, width, Integer.numberOfTrailingZeros(rest));
    }
    return isInverted ? ~found : found;
  }

  /** A bound above all unscaled numbers; {@link Integer#MAX_VALUE} if a table cannot hold them. */
  private int tableSize() {
    int size = 0;
    for (int block = 0; block < starts.length; block++) {
      if (widths[block] > BitPacking.FOUR_IN_WORD_WIDTH
          || bases[block] >>> BitPacking.FOUR_IN_WORD_WIDTH != 0) {
        return Integer.MAX_VALUE;
      }
      size = Math.max(size, (int) bases[block] + (1 << widths[block]));
    }
    return size;
  }

  @Override
  public void scan(Visitor visitor) {
    scanBetween(Long.MIN_VALUE, Long.MAX_VALUE, visitor);
  }

  @Override
  public void scanBetween(long min, long max, Visitor visitor) {
    long[] block = new long[IntegerCodec.BLOCK];
    for (int i = 0; i < starts.length; i++) {
      if (mayHave(i, min, max)) {
        unpack(i, block, 0);
        visitor.block(block, size(i), i * IntegerCodec.BLOCK);
      }
    }
  }

  /**
   * Whether a block's base and width allow a value in a range; true if its bounds could overflow.
   */
  private boolean mayHave(int block, long min, long max) {
    long greatest = bases[block] + (1L << widths[block]) - 1;
    int bits = BitPacking.width(bases[block] | greatest) + BitPacking.width(step);
    if (widths[block] >= SAFE_BITS
        || bits >= SAFE_BITS
        || BitPacking.width(Math.abs(minimum)) >= SAFE_BITS) {
      return true;
    }
    return greatest * step + minimum >= min && bases[block] * step + minimum <= max;
  }
}
