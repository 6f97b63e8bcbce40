package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.metricstore.series.SeriesParts;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A page of a {@link ByteTable}. It has the keys first, each as the length that it shares with the
 * previous key and its other bytes, and then the values. Thread-safe.
 */
final class BytePage implements PageCache.Page {

  /** A key's array header, hash and references, and the position of its value. */
  private static final int ENTRY_BYTES = 64;

  private final byte[][] keys;
  private final AtomicReferenceArray<long @Nullable []> hashes;
  private final byte[] values;

  /** The start of each value, and the end of the last one. */
  private final int[] starts;

  private final long sizeBytes;

  BytePage(ByteInput in, int count) {
    if (count > in.remaining()) {
      throw new CorruptBytesException("page is too short for " + count + " entries");
    }
    keys = new byte[count][];
    hashes = new AtomicReferenceArray<>(count);
    long keyBytes = 0;
    for (int i = 0; i < count; i++) {
      keys[i] = readKey(in, i == 0 ? TableWriter.NO_BYTES : keys[i - 1]);
      keyBytes += keys[i].length;
    }
    starts = new int[count + 1];
    for (int i = 0; i < count; i++) {
      starts[i + 1] = Math.addExact(starts[i], in.size());
    }
    values = in.bytes(starts[count]);
    sizeBytes = keyBytes + values.length + (long) ENTRY_BYTES * count;
  }

  private static byte[] readKey(ByteInput in, byte[] previous) {
    int shared = in.size("shared bytes", previous.length);
    int rest = in.count();
    byte[] key = Arrays.copyOf(previous, shared + rest);
    System.arraycopy(in.array(), in.skip(rest), key, shared, rest);
    return key;
  }

  int size() {
    return keys.length;
  }

  byte[] key(int position) {
    return keys[position];
  }

  long[] keyHash(int position) {
    long[] hash = hashes.get(position);
    if (hash == null) {
      hash = SeriesParts.hash(keys[position]);
      hashes.setRelease(position, hash);
    }
    return hash;
  }

  ByteInput value(int position) {
    return new ByteInput(values, starts[position], starts[position + 1] - starts[position]);
  }

  /** Searches sorted keys, with the result of {@link Arrays#binarySearch}. */
  int search(byte[] key) {
    return Arrays.binarySearch(keys, key, Arrays::compareUnsigned);
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }
}
