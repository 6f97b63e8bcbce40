package io.heliograph.storage.summary;

import io.heliograph.base.encoding.BitPacking;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;

/**
 * A set of 32-bit hashes in a file. A lookup reads and verifies one bucket. Thread-safe.
 *
 * <pre>
 *   buckets   by the upper bits of their hashes, each:
 *               varint count, u8 width, each hash's difference to the one before in `width` bits
 *               (the first one's to the bucket's lowest possible hash), u32 crc32c xor its number
 *   offsets   u32 where each bucket begins, and where the last one ends
 * </pre>
 *
 * <p>The set is exact. For the millions of terms of a full partition that takes no more bits than a
 * Bloom filter with as many false positives as the hashes have by themselves.
 */
final class HashBuckets {

  private static final int BITS_MAX = 26;

  /** The average bucket holds between half this many hashes and this many. */
  private static final int BUCKET_HASHES = 128;

  private final ReadableFile file;
  private final long start;
  private final int bucketsBytes;
  private final int bits;

  /**
   * @param bits the number of hash bits that select a bucket
   */
  HashBuckets(ReadableFile file, SummaryHead.Location location, int bits) {
    this.file = file;
    this.start = location.offset();
    this.bucketsBytes = location.length() - offsetsBytes(bits);
    this.bits = bits;
  }

  /**
   * Reads the number of hash bits that select a bucket.
   *
   * @throws CorruptBytesException if the section is too small for that many bucket offsets
   */
  static int decodeBits(ByteInput in, SummaryHead.Location location) {
    int bits = in.size("bits of a bucket", BITS_MAX);
    if (offsetsBytes(bits) > location.length()) {
      throw new CorruptBytesException(
          "invalid bucket count: %d (expected: within %d bytes)"
              .formatted(1 << bits, location.length()));
    }
    return bits;
  }

  private static int offsetsBytes(int bits) {
    return Integer.BYTES * ((1 << bits) + 1);
  }

  /** The number of bucket bits for a set of about this many hashes. */
  static int bitsFor(long count) {
    return Math.min(BitPacking.width(count / BUCKET_HASHES), BITS_MAX);
  }

  static int bucketOf(int hash, int bits) {
    return (int) (Integer.toUnsignedLong(hash) >>> (Integer.SIZE - bits));
  }

  /** The least hash that a bucket can have. */
  static long floorOf(int bucket, int bits) {
    return (long) bucket << (Integer.SIZE - bits);
  }

  /**
   * @param buffer a scratch buffer
   * @throws CorruptFileException if the hash's bucket is corrupt
   */
  boolean has(int hash, ByteOutput buffer) {
    int bucket = bucketOf(hash, bits);
    try {
      return has(read(bucket, buffer), Integer.toUnsignedLong(hash) - floorOf(bucket, bits));
    } catch (CorruptBytesException e) {
      throw new CorruptFileException(file.path(), start, e);
    }
  }

  private ByteInput read(int bucket, ByteOutput buffer) {
    byte[] bytes = buffer.reserve(Long.BYTES);
    file.read(start + bucketsBytes + (long) Integer.BYTES * bucket, bytes, 0, Long.BYTES);
    long bounds = BitPacking.word(bytes, 0);
    int from = (int) bounds;
    int to = (int) (bounds >>> Integer.SIZE);
    if (from < 0 || to < from || to > bucketsBytes || to - from <= Integer.BYTES) {
      throw new CorruptBytesException("bucket: " + from + " to " + to + " is out of bounds");
    }
    int length = to - from - Integer.BYTES;
    bytes = buffer.reserve(length + 2 * Long.BYTES);
    file.read(start + from, bytes, 0, to - from);
    if ((int) BitPacking.word(bytes, length) != (Checksum.of(bytes, 0, length) ^ bucket)) {
      throw new CorruptBytesException("bucket " + bucket + ": checksum mismatch");
    }
    return new ByteInput(bytes, 0, length);
  }

  private static boolean has(ByteInput bucket, long wanted) {
    int count = bucket.size("hashes", Byte.SIZE * bucket.remaining());
    int width = bucket.size("bit width", Integer.SIZE);
    int first = bucket.skip(BitPacking.sizeBytes(count, width));
    byte[] bytes = bucket.array();
    long mask = (1L << width) - 1;
    long hash = 0;
    for (long i = 0, bit = 0; i < count; i++, bit += width) {
      hash += (BitPacking.word(bytes, first + (int) (bit >>> 3)) >>> (bit & 7)) & mask;
      if (hash >= wanted) {
        return hash == wanted;
      }
    }
    return false;
  }
}
