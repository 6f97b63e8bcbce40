package io.heliograph.detection.model;

import io.heliograph.detection.Step;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Usual traffic and duration of an operation in each five minutes of a day, of weekdays and of
 * weekends. Days are in UTC.
 */
final class Season {

  private static final int DAY_SECONDS = 86_400;

  /** Slots of a day. */
  private static final int SLOTS = 288;

  private static final int SLOT_SECONDS = DAY_SECONDS / SLOTS;
  private static final int SLOT_STEPS = SLOT_SECONDS / Step.SECONDS;

  /** Of a slot's steps, from which on it looks like a fault. */
  private static final double FAULTY_PART = 0.25;

  /** Of weekdays, then of weekends: calls a step. */
  private final float[] calls = new float[2 * SLOTS];

  /** The same: how much the mean logarithm of the duration is above its level. */
  private final float[] duration = new float[2 * SLOTS];

  /** The same: how often the slot was learned, at most 100 times. */
  private final byte[] seen = new byte[2 * SLOTS];

  /** The same: whether most of it looked like a fault when it was last there. */
  private final BitSet faulty = new BitSet(2 * SLOTS);

  private int slot = -1;
  private double slotSteps;
  private double faultySteps;
  private double slotCalls;
  private double slotLogs;

  /** Of the present step, set by {@link #move}. */
  private boolean isKnown;

  private double usualCalls;
  private double lowestCalls;
  private double usualDuration;
  private double highestDuration;

  /**
   * Goes to a step, and learns the slot that ended before it.
   *
   * @param level of the mean logarithm of the duration
   * @param weight how many calls each span stands for
   */
  void move(long unixSeconds, double level, double weight) {
    int ofDay = (int) (unixSeconds % DAY_SECONDS);
    int inDay = ofDay / SLOT_SECONDS;
    int first = isWeekend(unixSeconds) ? SLOTS : 0;
    if (first + inDay != slot) {
      learn(level, weight);
      slot = first + inDay;
    }
    int before = first + (inDay + SLOTS - 1) % SLOTS;
    int after = first + (inDay + 1) % SLOTS;
    int half = ofDay % SLOT_SECONDS - SLOT_SECONDS / 2;
    int near = half < 0 ? before : after;
    double part = Math.abs(half) / (double) SLOT_SECONDS;
    isKnown = seen[slot] > 0 && seen[near] > 0;
    usualCalls = calls[slot] * (1 - part) + calls[near] * part;
    usualDuration = duration[slot] * (1 - part) + duration[near] * part;
    lowestCalls = Math.min(calls[slot], Math.min(calls[before], calls[after]));
    highestDuration = Math.max(duration[slot], Math.max(duration[before], duration[after]));
  }

  /** Monday is the first day of a week, and 1 January 1970 was a Thursday. */
  private static boolean isWeekend(long unixSeconds) {
    return (unixSeconds / DAY_SECONDS + 3) % 7 >= 5;
  }

  /** Whether this time of the day was there before. */
  boolean isKnown() {
    return isKnown;
  }

  /** Calls a step. */
  double usualCalls() {
    return usualCalls;
  }

  /** The same, of this slot and its neighbours: what happens daily may happen a little earlier. */
  double lowestCalls() {
    return lowestCalls;
  }

  /** How much the mean logarithm of the duration is above its level. */
  double usualDuration() {
    return isKnown ? usualDuration : 0;
  }

  /** How much higher than usual it may be: a nightly job may come a little earlier or later. */
  double toleratedDuration() {
    return isKnown ? Math.max(0, highestDuration - usualDuration - 0.05) : 0;
  }

  /**
   * Counts the present step.
   *
   * @param isFaulty whether it looks like a fault, which is usual only if it comes again
   */
  void count(long stepCalls, double sumLogMillis, boolean isFaulty) {
    slotSteps++;
    faultySteps += isFaulty ? 1 : 0;
    slotCalls += stepCalls;
    slotLogs += sumLogMillis;
  }

  private void learn(double level, double weight) {
    if (slot >= 0 && slotSteps > SLOT_STEPS / 2) {
      learn(level, weight, gain());
    }
    slotSteps = 0;
    faultySteps = 0;
    slotCalls = 0;
    slotLogs = 0;
  }

  /**
   * How much of the slot is believed. A nightly job looks like a fault, but comes again: then all
   * of it is. A single occurrence is nothing to learn from.
   */
  private double gain() {
    boolean wasFaulty = faulty.get(slot);
    boolean isFaulty = faultySteps > FAULTY_PART * slotSteps;
    faulty.set(slot, isFaulty);
    if (seen[slot] == 0 || (isFaulty && wasFaulty)) {
      return 1;
    }
    return isFaulty ? 0 : Math.max(0.25, 1.0 / (seen[slot] + 1));
  }

  private void learn(double level, double weight, double gain) {
    double mean = slotCalls / slotSteps;
    double believed = seen[slot] == 0 ? mean : Math.min(mean, 3 * calls[slot] + 1);
    calls[slot] += (float) (gain * (believed - calls[slot]));
    if (slotCalls > 0) {
      double above = Math.clamp(slotLogs / slotCalls - level, -1, 1);
      // A sample's mean is off by what would stand out once all calls are counted.
      double trust = slotCalls / (slotCalls + 30 * weight * weight);
      duration[slot] += (float) (gain * trust * (above - duration[slot]));
    }
    if (gain > 0 && seen[slot] < 100) {
      seen[slot]++;
    }
  }

  void transfer(State state) {
    state.fill(seen);
    for (int i = 0; i < seen.length; i++) {
      if (seen[i] > 0) {
        calls[i] = state.of(calls[i]);
        duration[i] = state.of(duration[i]);
      }
    }
    long[] own = faulty.toLongArray();
    long[] words = Arrays.copyOf(own, state.count(own.length, 2 * SLOTS / Long.SIZE));
    Arrays.setAll(words, i -> state.of(words[i]));
    faulty.or(BitSet.valueOf(words));
    slot = state.of(slot);
    slotSteps = state.of(slotSteps);
    faultySteps = state.of(faultySteps);
    slotCalls = state.of(slotCalls);
    slotLogs = state.of(slotLogs);
  }
}
