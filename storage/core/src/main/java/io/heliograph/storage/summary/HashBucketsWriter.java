package io.heliograph.storage.summary;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.base.encoding.BitPacking;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/** Writes {@link HashBuckets}, holding one bucket and the offsets. Confined to one thread. */
final class HashBucketsWriter {

  private final OutputStream out;
  private final int bits;
  private final ByteOutput offsets = new ByteOutput(64);
  private final ByteOutput encoded = new ByteOutput(1 << 10);
  private long[] differences = new long[256];
  private int count;
  private int bucket;
  private long last;
  private int writtenBytes;

  /**
   * @param bits the number of hash bits that select a bucket
   */
  HashBucketsWriter(OutputStream out, int bits) {
    this.out = out;
    this.bits = bits;
  }

  /**
   * Adds a hash. Hashes must be in ascending unsigned order.
   *
   * @throws UncheckedIOException if the stream fails
   */
  void add(int hash) {
    writeBucketsBefore(HashBuckets.bucketOf(hash, bits));
    long difference = Integer.toUnsignedLong(hash) - last;
    checkArgument(difference >= 0, "hash: %s is not in ascending order", hash);
    if (difference > 0 || count == 0) {
      if (count == differences.length) {
        differences = Arrays.copyOf(differences, 2 * count);
      }
      differences[count++] = difference;
      last += difference;
    }
  }

  private void writeBucketsBefore(int end) {
    while (bucket < end) {
      writeBucket();
      count = 0;
      last = HashBuckets.floorOf(++bucket, bits);
    }
  }

  private void writeBucket() {
    int width = BitPacking.width(Arrays.stream(differences, 0, count).max().orElse(0));
    encoded.clear();
    encoded.varint(count);
    encoded.u8(width);
    BitPacking.pack(differences, 0, count, width, encoded);
    encoded.u32(Checksum.of(encoded.array(), 0, encoded.length()) ^ bucket);
    offsets.u32(writtenBytes);
    writtenBytes = Math.addExact(writtenBytes, encoded.length());
    try {
      out.write(encoded.array(), 0, encoded.length());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes the remaining buckets and the offsets. */
  void finish() throws IOException {
    writeBucketsBefore(1 << bits);
    offsets.u32(writtenBytes);
    out.write(offsets.array(), 0, offsets.length());
  }
}
