package io.heliograph.ingestlog.retry;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A bounded set of 96-bit digests, in primitive arrays so that the garbage collector has nothing to
 * trace: 16 bytes per digest when full. Confined to the consumer's thread.
 */
final class DigestSet {
  /** The most that a {@code char} can number, since 0 marks an empty slot. */
  static final int SIZE_MAX = Character.MAX_VALUE;

  private static final int INITIAL_CAPACITY = 16;

  /** Keeps a client from crafting requests that share a slot. It affects no result. */
  private static final long SEED = ThreadLocalRandom.current().nextLong();

  /** The digests, in the order in which they were added. */
  private long[] hashes = new long[INITIAL_CAPACITY];

  private int[] checksums = new int[INITIAL_CAPACITY];

  /** A hash table with linear probing, at most half full. A slot holds a digest's index plus 1. */
  private char[] slots = new char[2 * INITIAL_CAPACITY];

  private int size;

  static DigestSet decode(ByteInput in) {
    DigestSet set = new DigestSet();
    for (int remaining = in.size("digest count", SIZE_MAX); remaining > 0; remaining--) {
      set.add(in.u64(), in.u32());
    }
    return set;
  }

  void encode(ByteOutput out) {
    out.varint(size);
    for (int i = 0; i < size; i++) {
      out.u64(hashes[i]);
      out.u32(checksums[i]);
    }
  }

  int size() {
    return size;
  }

  boolean contains(long hash, int checksum) {
    for (int slot = home(hash); slots[slot] != 0; slot = next(slot)) {
      int index = slots[slot] - 1;
      if (hashes[index] == hash && checksums[index] == checksum) {
        return true;
      }
    }
    return false;
  }

  /** Adds a digest that the set lacks. The size must be below {@link #SIZE_MAX}. */
  void add(long hash, int checksum) {
    if (size == hashes.length) {
      grow();
    }
    hashes[size] = hash;
    checksums[size] = checksum;
    place(size++);
  }

  private void grow() {
    hashes = Arrays.copyOf(hashes, 2 * size);
    checksums = Arrays.copyOf(checksums, 2 * size);
    slots = new char[4 * size];
    for (int i = 0; i < size; i++) {
      place(i);
    }
  }

  private void place(int index) {
    int slot = home(hashes[index]);
    while (slots[slot] != 0) {
      slot = next(slot);
    }
    slots[slot] = (char) (index + 1);
  }

  private int home(long hash) {
    return (int) ByteHash.hash(hash, SEED) & (slots.length - 1);
  }

  private int next(int slot) {
    return (slot + 1) & (slots.length - 1);
  }
}
