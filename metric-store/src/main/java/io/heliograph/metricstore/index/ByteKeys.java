package io.heliograph.metricstore.index;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.storage.table.SlotTable;
import java.security.SecureRandom;
import java.util.Arrays;

/**
 * An open-addressing hash table from byte strings to ints. Keys are stored consecutively in slabs
 * and numbered in insertion order. Guarded by its owner's lock.
 */
public final class ByteKeys {

  /** Random per process, so that clients cannot choose colliding keys. */
  private static final long SEED = new SecureRandom().nextLong();

  private static final int SLAB_SHIFT = 16;
  private static final int SLAB_BYTES = 1 << SLAB_SHIFT;

  /** The first slabs are small, because each tenant has eight tables, and many have few keys. */
  private static final int FIRST_SLAB_BYTES = 256;

  private final SlotTable slots = new SlotTable();
  private byte[][] slabs = new byte[4][];
  private int slabCount;
  private int slabUsed;

  /** The number of the slab in the upper half, the offset in the lower. */
  private int[] starts = new int[16];

  private int[] lengths = new int[16];
  private int[] values = new int[16];
  private int size;
  private long slabBytes;

  public int size() {
    return size;
  }

  /** The approximate memory used. */
  public long sizeBytes() {
    return slabBytes + slots.sizeBytes() + 12L * starts.length;
  }

  /** Computes the key hash that the other methods require. */
  public static int hash(byte[] key, int offset, int length) {
    return (int) ByteHash.hash(key, offset, length, SEED);
  }

  /** The number of a key, or -1. */
  public int find(int hash, byte[] key, int offset, int length) {
    for (int slot = slots.first(hash); slots.isTaken(slot); slot = slots.next(slot)) {
      int number = slots.number(slot);
      if (slots.hash(slot) == hash && equals(number, key, offset, length)) {
        return number;
      }
    }
    return -1;
  }

  private boolean equals(int number, byte[] key, int offset, int length) {
    int start = offset(number);
    return lengths[number] == length
        && Arrays.equals(array(number), start, start + length, key, offset, offset + length);
  }

  /** The array that contains the key with this number. */
  byte[] array(int number) {
    return slabs[starts[number] >>> SLAB_SHIFT];
  }

  /** The key's offset in {@link #array}. */
  int offset(int number) {
    return starts[number] & (SLAB_BYTES - 1);
  }

  int length(int number) {
    return lengths[number];
  }

  /** The value of the key of this number. */
  public int value(int number) {
    return values[number];
  }

  void setValue(int number, int value) {
    values[number] = value;
  }

  /** Adds a new key. Its bytes are copied. */
  public void add(int hash, byte[] key, int offset, int length, int value) {
    if (size == starts.length) {
      starts = Arrays.copyOf(starts, grown(size));
      lengths = Arrays.copyOf(lengths, grown(size));
      values = Arrays.copyOf(values, grown(size));
    }
    if (slabCount == 0 || slabUsed + Math.max(length, 1) > slabs[slabCount - 1].length) {
      addSlab(length);
    }
    System.arraycopy(key, offset, slabs[slabCount - 1], slabUsed, length);
    starts[size] = ((slabCount - 1) << SLAB_SHIFT) | slabUsed;
    lengths[size] = length;
    values[size] = value;
    slabUsed += length;
    slots.add(hash, size);
    size++;
  }

  /** Grows by 50%, because doubling wastes too much memory at a million keys. */
  private static int grown(int capacity) {
    return capacity + (capacity >> 1);
  }

  private void addSlab(int minBytes) {
    if (slabCount == SLAB_BYTES) {
      throw new IllegalStateException("keys are too large: " + HumanUnits.size(slabBytes));
    }
    if (slabCount == slabs.length) {
      slabs = Arrays.copyOf(slabs, 2 * slabCount);
    }
    slabs[slabCount] =
        new byte[Math.max(Math.clamp(slabBytes, FIRST_SLAB_BYTES, SLAB_BYTES), minBytes)];
    slabBytes += slabs[slabCount].length;
    slabCount++;
    slabUsed = 0;
  }
}
