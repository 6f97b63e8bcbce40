package io.heliograph.ingestlog.retry;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A set of digests, each a 64-bit hash and a 32-bit tag. They are in primitive arrays, so the
 * garbage collector has nothing to trace. Confined to the consumer's thread.
 */
final class DigestSet {
  static final int ENCODED_DIGEST_BYTES = Long.BYTES + Integer.BYTES;

  /** Keeps a client from crafting digests that share a slot. It affects no result. */
  static final long SEED = ThreadLocalRandom.current().nextLong();

  private static final int INITIAL_CAPACITY = 16;

  /** The digests, in the order in which they were added. */
  private long[] hashes = new long[INITIAL_CAPACITY];

  private int[] tags = new int[INITIAL_CAPACITY];

  /**
   * A hash table with linear probing, at most half full. A slot's low bits are a digest's place
   * plus 1. The others are bits of its hash, so a lookup rarely has to read another digest.
   */
  private int[] slots = new int[2 * INITIAL_CAPACITY];

  private int size;

  @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the loads
  private int prefetched;

  static DigestSet decode(ByteInput in) {
    DigestSet set = new DigestSet();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      set.add(in.u64(), in.u32());
    }
    return set;
  }

  void encode(ByteOutput out) {
    out.varint(size);
    for (int i = 0; i < size; i++) {
      out.u64(hashes[i]);
      out.u32(tags[i]);
    }
  }

  int size() {
    return size;
  }

  long sizeBytes() {
    return (long) hashes.length * ENCODED_DIGEST_BYTES + (long) slots.length * Integer.BYTES;
  }

  long hash(int place) {
    return hashes[place];
  }

  int tag(int place) {
    return tags[place];
  }

  /** Loads the slots of some hashes. Independent reads overlap, unlike those of lookups. */
  void prefetch(long[] wanted, int count) {
    int sum = 0;
    for (int i = 0; i < count; i++) {
      sum += slots[code(wanted[i]) & (slots.length - 1)];
    }
    prefetched = sum;
  }

  boolean contains(long hash, int tag) {
    return slots[find(code(hash), hash, tag)] != 0;
  }

  /** Adds a digest, and returns false if the set already has it. */
  boolean add(long hash, int tag) {
    if (size == hashes.length) {
      grow();
    }
    int code = code(hash);
    int slot = find(code, hash, tag);
    if (slots[slot] != 0) {
      return false;
    }
    hashes[size] = hash;
    tags[size++] = tag;
    slots[slot] = (code & -slots.length) | size;
    return true;
  }

  /** Keeps the arrays, which a busy store would soon need again. */
  void clear() {
    Arrays.fill(slots, 0);
    size = 0;
  }

  /** The slot that has a digest, or else the empty one where it belongs. */
  private int find(int code, long hash, int tag) {
    int mask = slots.length - 1;
    int slot = code & mask;
    for (; slots[slot] != 0; slot = (slot + 1) & mask) {
      int place = (slots[slot] & mask) - 1;
      if (((slots[slot] ^ code) & ~mask) == 0 && hashes[place] == hash && tags[place] == tag) {
        break;
      }
    }
    return slot;
  }

  private void grow() {
    int count = size;
    hashes = Arrays.copyOf(hashes, 2 * count);
    tags = Arrays.copyOf(tags, 2 * count);
    slots = new int[4 * count];
    size = 0;
    for (int place = 0; place < count; place++) {
      add(hashes[place], tags[place]);
    }
  }

  private static int code(long hash) {
    return (int) ByteHash.hash(hash, SEED);
  }
}
