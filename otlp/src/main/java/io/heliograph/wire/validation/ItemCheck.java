package io.heliograph.wire.validation;

/** Checks spans or log records. */
interface ItemCheck {
  /**
   * The first error of the item in {@code array[offset, offset + length)}, valid until the next
   * call.
   */
  FirstError check(byte[] array, int offset, int length);

  /**
   * The number of invalid IDs in the item checked last, which count as absent if it is accepted.
   */
  int lostIds();
}
