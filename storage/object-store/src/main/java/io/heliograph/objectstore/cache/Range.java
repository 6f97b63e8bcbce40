package io.heliograph.objectstore.cache;

/**
 * A byte range of an object, from {@code start}, inclusive, to {@code end}, exclusive. Immutable.
 */
record Range(long start, long end) {

  /** The minimum request size. It takes about as long to fetch as a single byte. */
  static final int BLOCK_BYTES = 64 << 10;

  /** The maximum request size, which is held on the heap. */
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
