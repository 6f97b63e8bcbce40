package io.heliograph.storage.attribute;

import io.heliograph.base.encoding.ByteHash;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A direct-mapped cache from encoded KeyValue messages to their place in a page. Most attributes
 * repeat, and a hit replaces the parser and the dictionaries of keys and values with one comparison
 * that has no branches. Confined to one thread.
 */
final class RecentAttributes {

  /** The result of {@link #find} for a message that is not cached. */
  static final long ABSENT = -1;

  /*
   * A slot has the size of a cache line: the message as seven words, which overlap if it is shorter,
   * then one word with the value (32 bits), the attribute (24 bits) and the length (8 bits).
   */
  private static final int WORDS = 7;
  private static final int SLOT_WORDS = WORDS + 1;
  private static final int SLOT_BITS = 11;
  private static final int ATTRIBUTE_MAX = (1 << 24) - 1;
  private static final int NO_SLOT = -1;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final long[] slots = new long[SLOT_WORDS << SLOT_BITS];

  /** The slot that the last miss has filled with its message. */
  private int missed = NO_SLOT;

  /** Returns the input of {@link #attribute} and {@link #value}, or {@link #ABSENT}. */
  long find(byte[] source, int offset, int length) {
    if (length < Long.BYTES || length > WORDS * Long.BYTES) {
      missed = NO_SLOT;
      return ABSENT;
    }
    int last = offset + length - Long.BYTES;
    long w0 = word(source, offset);
    long w1 = word(source, Math.min(offset + 8, last));
    long w2 = word(source, Math.min(offset + 16, last));
    long w3 = word(source, Math.min(offset + 24, last));
    long w4 = word(source, Math.min(offset + 32, last));
    long w5 = word(source, Math.min(offset + 40, last));
    long w6 = word(source, last);
    long hash = ByteHash.hash(w0 + w1 + w2 + w3 + w4 + w5, w6);
    int at = (int) (hash >>> (Long.SIZE - SLOT_BITS)) * SLOT_WORDS;
    long found = slots[at + WORDS];
    long difference =
        (slots[at] ^ w0)
            | (slots[at + 1] ^ w1)
            | (slots[at + 2] ^ w2)
            | (slots[at + 3] ^ w3)
            | (slots[at + 4] ^ w4)
            | (slots[at + 5] ^ w5)
            | (slots[at + 6] ^ w6)
            | ((byte) found ^ length);
    if (difference == 0) {
      return found;
    }
    slots[at] = w0;
    slots[at + 1] = w1;
    slots[at + 2] = w2;
    slots[at + 3] = w3;
    slots[at + 4] = w4;
    slots[at + 5] = w5;
    slots[at + 6] = w6;
    slots[at + WORDS] = 0;
    missed = at;
    return ABSENT;
  }

  private static long word(byte[] source, int offset) {
    return (long) LONG.get(source, offset);
  }

  /** Caches the message that {@link #find} has just missed, if its numbers fit a slot. */
  void put(int length, int attribute, long value) {
    if (missed != NO_SLOT && attribute <= ATTRIBUTE_MAX && value == (int) value) {
      slots[missed + WORDS] = value << Integer.SIZE | (long) attribute << Byte.SIZE | length;
    }
  }

  /** The key and type, as defined by {@link AttributeLayout}. */
  static int attribute(long found) {
    return (int) found >>> Byte.SIZE;
  }

  /** An integer, or the dictionary entry of a string. */
  static int value(long found) {
    return (int) (found >> Integer.SIZE);
  }

  void clear() {
    Arrays.fill(slots, 0);
  }
}
