package io.heliograph.storage.table;

import java.util.Arrays;

/**
 * The slots of a hash table with open addressing, from the hash of a key to its number. The owner
 * stores the keys, and compares them to find the right slot. Confined to the thread of its owner,
 * or guarded by the owner's lock.
 */
public final class SlotTable {

  private static final int INITIAL = 16;

  /**
   * Each slot has the hash in the upper half and the number plus one in the lower; 0 means free.
   */
  private long[] slots = new long[INITIAL];

  private int size;

  public long sizeBytes() {
    return 8L * slots.length;
  }

  /** The first slot to probe for a hash. Probing ends at the first free slot. */
  public int first(int hash) {
    return hash & (slots.length - 1);
  }

  public int next(int slot) {
    return (slot + 1) & (slots.length - 1);
  }

  public boolean isTaken(int slot) {
    return slots[slot] != 0;
  }

  public int hash(int slot) {
    return (int) (slots[slot] >>> Integer.SIZE);
  }

  public int number(int slot) {
    return (int) slots[slot] - 1;
  }

  /** Adds a number under a hash. */
  public void add(int hash, int number) {
    if (4L * (size + 1) > 3L * slots.length) {
      grow();
    }
    insert(((long) hash << Integer.SIZE) | (number + 1L));
    size++;
  }

  /** Replaces the number in a taken slot. */
  public void renumber(int slot, int number) {
    slots[slot] = ((long) hash(slot) << Integer.SIZE) | (number + 1L);
  }

  /** Frees all slots; the memory is kept unless it is much more than was used. */
  public void clear() {
    if (slots.length > INITIAL && size < slots.length / 16) {
      slots = new long[slots.length / 2];
    } else {
      Arrays.fill(slots, 0);
    }
    size = 0;
  }

  private void insert(long entry) {
    int slot = first((int) (entry >>> Integer.SIZE));
    while (isTaken(slot)) {
      slot = next(slot);
    }
    slots[slot] = entry;
  }

  private void grow() {
    long[] old = slots;
    slots = new long[2 * old.length];
    for (long entry : old) {
      if (entry != 0) {
        insert(entry);
      }
    }
  }
}
