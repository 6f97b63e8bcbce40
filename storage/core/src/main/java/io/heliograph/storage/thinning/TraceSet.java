package io.heliograph.storage.thinning;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Longs;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Arrays;

/**
 * A set of traces, as the 64-bit hashes of their IDs. With a million members, about one in 10^13
 * other traces is taken for one of them. Immutable.
 */
public final class TraceSet {

  public static final TraceSet EMPTY = new TraceSet(new long[0]);

  /** Bounds the memory of a set at 32 MiB. */
  public static final int SIZE_MAX = 4 << 20;

  /** Makes a trace's sample independent of its shard and lane. */
  private static final long SALT = 0x5448_494e_4e49_4e47L;

  /** Ascending and distinct. */
  private final long[] hashes;

  private TraceSet(long[] hashes) {
    checkArgument(
        hashes.length <= SIZE_MAX,
        "too many traces in a set: %s (expected: <= %s)",
        hashes.length,
        SIZE_MAX);
    this.hashes = hashes;
  }

  /**
   * @param hashes results of {@link #hash}, in any order and possibly repeated
   * @throws IllegalArgumentException if there are more than {@link #SIZE_MAX} distinct ones
   */
  public static TraceSet of(long[] hashes) {
    long[] sorted = hashes.clone();
    Arrays.sort(sorted);
    int size = 0;
    for (long hash : sorted) {
      if (size == 0 || hash != sorted[size - 1]) {
        sorted[size++] = hash;
      }
    }
    return new TraceSet(Arrays.copyOf(sorted, size));
  }

  /** Hashes the halves of a trace ID. Stored data depends on it, so it must never change. */
  public static long hash(long idHigh, long idLow) {
    return ByteHash.hash(idLow, ByteHash.hash(idHigh, SALT));
  }

  /** Whether a hash is in the sample of a rate from 0 to 1. A sample includes all smaller ones. */
  public static boolean isSampled(long hash, double rate) {
    return (double) (hash >>> 11) * 0x1p-53 < rate;
  }

  public boolean contains(long hash) {
    return Arrays.binarySearch(hashes, hash) >= 0;
  }

  public int size() {
    return hashes.length;
  }

  /** Returns a copy of the hashes. */
  public long[] hashes() {
    return hashes.clone();
  }

  public TraceSet union(TraceSet other) {
    return of(Longs.concat(hashes, other.hashes));
  }

  void encode(ByteOutput out) {
    out.varint(hashes.length);
    Arrays.stream(hashes).forEach(out::u64);
  }

  static TraceSet decode(ByteInput in) {
    long[] hashes = new long[in.size("traces", in.remaining() / Long.BYTES)];
    Arrays.setAll(hashes, _ -> in.u64());
    return of(hashes);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof TraceSet set && Arrays.equals(hashes, set.hashes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(hashes);
  }

  @Override
  public String toString() {
    return hashes.length + " traces";
  }
}
