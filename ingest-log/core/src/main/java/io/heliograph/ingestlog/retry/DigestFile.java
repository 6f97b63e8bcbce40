package io.heliograph.ingestlog.retry;

import static io.heliograph.ingestlog.retry.DigestSet.ENCODED_DIGEST_BYTES;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.ReadableFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Digests that no longer fit in memory, as a hash table in a file that never changes. Confined to
 * the consumer's thread.
 *
 * <p>Reading 160 files for each span would be too slow. A span's tag is therefore its sender and
 * its end time, and each file knows each sender's lowest and highest tag. For example, a pod has
 * spans from 12:00:00 to 12:00:05 in one file, and from then to 12:00:10 in the next. Its new span
 * that ended at 12:00:11 needs no read, and a span from 12:00:03 needs one. The ranges only save
 * reads: the result is the same for tags in any order.
 */
final class DigestFile implements AutoCloseable {

  /** The low bits of a tag are a time, and the others a hash of the sender. */
  static final int TIME_BITS = 20;

  private static final int SENDERS = 1 << (Integer.SIZE - TIME_BITS);

  /** The heap of an open file. */
  static final int SIZE_BYTES = 3 * SENDERS * Integer.BYTES;

  private static final CheckedFile HEADER = new CheckedFile("HGDG", 1);
  private static final int HEADER_BYTES =
      HEADER.encode(new ByteOutput(0)).length + Long.BYTES + 2 * SENDERS * Integer.BYTES;
  private static final int BUCKETS = 1 << 16;

  /** Each bucket has its start, and a Bloom filter of 32 bits that saves four of five reads. */
  private static final int DIGESTS_OFFSET = HEADER_BYTES + (2 * BUCKETS + 1) * Integer.BYTES;

  private final ReadableFile file;
  private final long seed;
  private final int[] lowest = new int[SENDERS];
  private final int[] highest = new int[SENDERS];

  /** For each sender, the highest tag in this file and all older ones. */
  private final int[] watermarks = new int[SENDERS];

  private final ByteBuffer buffer =
      ByteBuffer.allocate(32 * ENCODED_DIGEST_BYTES).order(LITTLE_ENDIAN);

  private DigestFile(ReadableFile file, ByteInput header) {
    this.file = file;
    seed = header.u64();
    Arrays.setAll(lowest, _ -> header.u32());
    Arrays.setAll(highest, _ -> header.u32());
  }

  static DigestFile open(Path path) throws IOException {
    ReadableFile file = ReadableFile.open(path);
    try {
      // Also checks that the file has all buckets.
      var _ = file.read(DIGESTS_OFFSET, 0);
      return HEADER.decode(path, file.read(0, HEADER_BYTES), in -> new DigestFile(file, in));
    } catch (RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** Publishes a file with the digests of some sets. */
  static void write(Path path, List<DigestSet> sets) throws IOException {
    int[] lowest = new int[SENDERS];
    int[] highest = new int[SENDERS];
    Arrays.fill(lowest, Integer.MAX_VALUE);
    Arrays.fill(highest, Integer.MIN_VALUE);
    int[] buckets = new int[2 * BUCKETS + 1];
    forEach(
        sets,
        (set, place) -> {
          int tag = set.tag(place);
          lowest[sender(tag)] = Math.min(lowest[sender(tag)], tag);
          highest[sender(tag)] = Math.max(highest[sender(tag)], tag);
          int bucket = bucket(set.hash(place), DigestSet.SEED);
          buckets[bucket]++;
          buckets[bucket + 1] |= bit(set.hash(place));
        });
    for (int bucket = 2; bucket < buckets.length; bucket += 2) {
      buckets[bucket] += buckets[bucket - 2];
    }
    ByteBuffer out =
        ByteBuffer.allocate(DIGESTS_OFFSET + buckets[2 * BUCKETS] * ENCODED_DIGEST_BYTES)
            .order(LITTLE_ENDIAN);
    // Each bucket is filled backwards, which turns its end into its start.
    forEach(
        sets,
        (set, place) -> {
          int index = --buckets[bucket(set.hash(place), DigestSet.SEED)];
          int at = DIGESTS_OFFSET + index * ENCODED_DIGEST_BYTES;
          out.putLong(at, set.hash(place)).putInt(at + Long.BYTES, set.tag(place));
        });
    ByteOutput header = new ByteOutput(HEADER_BYTES);
    header.u64(DigestSet.SEED);
    Arrays.stream(lowest).forEach(header::u32);
    Arrays.stream(highest).forEach(header::u32);
    out.put(HEADER.encode(header)).asIntBuffer().put(buckets);
    DurableFiles.writeAtomically(path, out.clear());
  }

  private static void forEach(List<DigestSet> sets, ObjIntConsumer<DigestSet> action) {
    for (DigestSet set : sets) {
      for (int place = 0; place < set.size(); place++) {
        action.accept(set, place);
      }
    }
  }

  Path path() {
    return file.path();
  }

  /** Sets the next older file, if there is one. */
  void follow(@Nullable DigestFile older) {
    for (int i = 0; i < SENDERS; i++) {
      watermarks[i] = older == null ? highest[i] : Math.max(highest[i], older.watermarks[i]);
    }
  }

  /** Whether neither this file nor an older one can have a tag. */
  boolean isBefore(int tag) {
    return watermarks[sender(tag)] < tag;
  }

  /** The buckets have no checksum: a corrupt one can hide its digests, but cannot invent one. */
  boolean contains(long hash, int tag) {
    if (tag < lowest[sender(tag)] || tag > highest[sender(tag)]) {
      return false;
    }
    int start = HEADER_BYTES + bucket(hash, seed) * Integer.BYTES;
    file.read(start, buffer.array(), 0, 3 * Integer.BYTES);
    if ((buffer.getInt(Integer.BYTES) & bit(hash)) == 0) {
      return false;
    }
    long end = offsetOf(buffer.getInt(2 * Integer.BYTES));
    for (long at = offsetOf(buffer.getInt(0)); at < end; at += buffer.capacity()) {
      int length = (int) Math.min(end - at, buffer.capacity());
      file.read(at, buffer.array(), 0, length);
      for (int i = 0; i + ENCODED_DIGEST_BYTES <= length; i += ENCODED_DIGEST_BYTES) {
        if (buffer.getLong(i) == hash && buffer.getInt(i + Long.BYTES) == tag) {
          return true;
        }
      }
    }
    return false;
  }

  private long offsetOf(int index) {
    return Math.min(
        DIGESTS_OFFSET + Integer.toUnsignedLong(index) * ENCODED_DIGEST_BYTES, file.sizeBytes());
  }

  private static int sender(int tag) {
    return tag >>> TIME_BITS;
  }

  private static int bit(long hash) {
    return 1 << ((int) hash & (Integer.SIZE - 1));
  }

  /** The index of a bucket's start among the numbers after the header. */
  private static int bucket(long hash, long seed) {
    return 2 * ((int) ByteHash.hash(hash, seed) & (BUCKETS - 1));
  }

  @Override
  public void close() {
    file.close();
  }
}
