package io.heliograph.query.baseline;

/**
 * The typical offset of each half hour from the daily median, for weekdays and for weekends. Days
 * are in UTC.
 */
final class WeekPattern {

  private static final int DAY_SECONDS = 86_400;

  /** Slots per day. */
  private static final int SLOTS = 48;

  private static final int SLOT_SECONDS = DAY_SECONDS / SLOTS;

  /** The learning rate per day. */
  private static final double GAIN = 0.15;

  /** Weekday slots, then weekend slots. */
  private final float[] offsets = new float[2 * SLOTS];

  private final int[] counts = new int[2 * SLOTS];

  /** Values per slot per day. */
  private final double slotValues;

  WeekPattern(int stepSeconds) {
    slotValues = (double) SLOT_SECONDS / stepSeconds;
  }

  /** Monday is the first day of a week, and 1 January 1970 was a Thursday. */
  private static int firstSlot(long unixSeconds) {
    return (Math.floorDiv(unixSeconds, DAY_SECONDS) + 3) % 7 >= 5 ? SLOTS : 0;
  }

  /** Interpolates linearly between the midpoints of two slots. */
  double offset(long unixSeconds) {
    int first = firstSlot(unixSeconds);
    int shifted = Math.floorMod(unixSeconds - SLOT_SECONDS / 2, DAY_SECONDS);
    int before = shifted / SLOT_SECONDS;
    double fraction = shifted % SLOT_SECONDS / (double) SLOT_SECONDS;
    return (1 - fraction) * weightedOffset(first + before)
        + fraction * weightedOffset(first + (before + 1) % SLOTS);
  }

  /** An offset seen on a single day gets half the weight. */
  private double weightedOffset(int slot) {
    return offsets[slot] * counts[slot] / (counts[slot] + Math.max(1, slotValues));
  }

  /**
   * @param offset a value's offset from the daily median
   * @param maxDeviation the cap on the difference from the slot's current offset
   */
  void learn(long unixSeconds, double offset, double maxDeviation) {
    int slot = firstSlot(unixSeconds) + Math.floorMod(unixSeconds, DAY_SECONDS) / SLOT_SECONDS;
    double gain = Math.max(1.0 / (counts[slot] + 1), GAIN / slotValues);
    offsets[slot] +=
        (float) (gain * Math.clamp(offset - offsets[slot], -maxDeviation, maxDeviation));
    counts[slot]++;
  }
}
