package io.heliograph.objectstore.cache;

/** The bytes of an object from {@code start} to before {@code end}. Immutable. */
record Range(long start, long end) {

  /** The least that is asked for: it takes about as long as a single byte. */
  static final int BLOCK_BYTES = 64 << 10;

  /** The most that one request asks for, and holds on the heap. */
  static final int REQUEST_BYTES_MAX = 2 << 20;

  /** The greatest multiple of {@code unit} that is not above {@code position}. */
  static long floor(long position, long unit) {
    return Math.floorDiv(position, unit) * unit;
  }

  static long ceil(long position, long unit) {
    return Math.ceilDiv(position, unit) * unit;
  }

  int sizeBytes() {
    return Math.toIntExact(end - start);
  }

  Range wholeBlocks() {
    return new Range(floor(start, BLOCK_BYTES), ceil(end, BLOCK_BYTES));
  }

  Range within(Range bounds) {
    return new Range(Math.max(start, bounds.start), Math.min(end, bounds.end));
  }
}
