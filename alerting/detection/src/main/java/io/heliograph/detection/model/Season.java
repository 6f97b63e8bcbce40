package io.heliograph.detection.model;

import io.heliograph.detection.Step;
import io.heliograph.detection.calendar.LocalStep;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * A seasonal baseline: traffic, duration and slow calls in each five-minute slot of the local day,
 * for weekdays and for weekends. Holidays and short days are not learned.
 */
final class Season {

  private static final int DAY_SECONDS = 86_400;

  /** Slots per day. */
  private static final int SLOTS = 288;

  private static final int SLOT_SECONDS = DAY_SECONDS / SLOTS;
  private static final int SLOT_STEPS = SLOT_SECONDS / Step.SECONDS;
  private static final int HOUR_SLOTS = 3_600 / SLOT_SECONDS;

  /** A slot counts as faulty if more than this fraction of its steps are. */
  private static final double FAULTY_FRACTION = 0.25;

  /** Calls per step. This and the next five fields hold weekday slots, then weekend slots. */
  private final float[] calls = new float[2 * SLOTS];

  /** The offset of the mean log duration from its level. */
  private final SlotValues duration = new SlotValues(2 * SLOTS);

  /** The fraction of calls in the tail. */
  private final SlotValues slow = new SlotValues(2 * SLOTS);

  /** How often the slot was trained, capped at 100. */
  private final byte[] trainingCounts = new byte[2 * SLOTS];

  /** 1 if the slot had far more calls than its baseline at its last occurrence, -1 if far fewer. */
  private final byte[] change = new byte[2 * SLOTS];

  /** Whether the slot was faulty at its last occurrence. */
  private final BitSet faulty = new BitSet(2 * SLOTS);

  private int slot = -1;
  private double slotSteps;
  private double faultySteps;
  private double slotCalls;
  private double slotLogs;
  private double slotSlow;

  /** Values for the current step, set by {@link #move}. */
  private boolean isKnown;

  /** The step for which the lowest and highest values were found; null if they are outdated. */
  private @Nullable LocalStep rangesOf;

  /** The values of the slot and of its nearer neighbour, so that a step reads no arrays. */
  private int nearSlot = -1;

  private float ownCalls;
  private float nearCalls;
  private double ownDuration;
  private double nearDuration;

  private boolean isSpecialDay;
  private double baselineCalls;
  private double lowestCalls;
  private double highestCalls;
  private double baselineDuration;
  private double lowestDuration;
  private double highestDuration;
  private double highestSlow;

  /**
   * Advances to a step, and trains the slot that ended before it.
   *
   * @param level the level of the mean log duration
   * @param weight the number of calls that each span represents
   */
  void move(LocalStep time, double level, double weight) {
    int now = (time.isWeekend() ? SLOTS : 0) + time.secondOfDay() / SLOT_SECONDS;
    if (now != slot) {
      learn(level, weight);
      slot = now;
      rangesOf = null;
    }
    if (rangesOf == null
        || rangesOf.isSpecialDay() != time.isSpecialDay()
        || rangesOf.isAfterClockChange() != time.isAfterClockChange()) {
      findRanges(time);
    }
    int secondsFromMidpoint = time.secondOfDay() % SLOT_SECONDS - SLOT_SECONDS / 2;
    int near = neighbour(secondsFromMidpoint < 0 ? -1 : 1);
    double fraction = Math.abs(secondsFromMidpoint) / (double) SLOT_SECONDS;
    if (near != nearSlot) {
      nearSlot = near;
      isKnown = trainingCounts[slot] > 0 && trainingCounts[near] > 0;
      ownCalls = calls[slot];
      nearCalls = calls[near];
      ownDuration = duration.at(slot);
      nearDuration = duration.at(near);
    }
    baselineCalls = ownCalls * (1 - fraction) + nearCalls * fraction;
    baselineDuration = ownDuration * (1 - fraction) + nearDuration * fraction;
  }

  /** Whether a step is the last of its slot. */
  static boolean endsSlot(LocalStep time) {
    return time.secondOfDay() % SLOT_SECONDS >= SLOT_SECONDS - Step.SECONDS;
  }

  /** Finds the lowest and highest values that are normal in the current slot. */
  private void findRanges(LocalStep time) {
    rangesOf = time;
    nearSlot = -1;
    isSpecialDay = time.isSpecialDay();
    lowestCalls = lowestCallsAround(0);
    highestCalls = 0;
    lowestDuration = duration.at(slot);
    highestDuration = duration.at(slot);
    highestSlow = 0;
    tolerateAround(0);
    if (time.isAfterClockChange()) {
      // A job that is scheduled in UTC has moved by an hour. A longer period has not.
      double moved = Math.max(lowestCallsAround(-HOUR_SLOTS), lowestCallsAround(HOUR_SLOTS));
      lowestCalls = Math.min(lowestCalls, moved);
      tolerateAround(-HOUR_SLOTS);
      tolerateAround(HOUR_SLOTS);
    }
    // The closing rush and the quiet hours of a special day come at other times.
    for (int distance = 3; isSpecialDay && distance < SLOTS; distance += 3) {
      tolerateAround(distance);
    }
  }

  /** A slot of the same kind of day. */
  private int neighbour(int distance) {
    int first = slot < SLOTS ? 0 : SLOTS;
    return first + (slot + distance + SLOTS) % SLOTS;
  }

  private double lowestCallsAround(int distance) {
    return Math.min(
        calls[neighbour(distance)],
        Math.min(calls[neighbour(distance - 1)], calls[neighbour(distance + 1)]));
  }

  private void tolerateAround(int distance) {
    for (int i = distance - 1; i <= distance + 1; i++) {
      int other = neighbour(i);
      highestCalls = Math.max(highestCalls, calls[other]);
      lowestDuration = Math.min(lowestDuration, duration.at(other));
      highestDuration = Math.max(highestDuration, duration.at(other));
      if (hasRecurred()) {
        highestSlow = Math.max(highestSlow, slow.at(other));
      }
    }
  }

  /**
   * Whether this slot was trained on an earlier day. Until then, the previous slot holds only the
   * last minutes, which may be the start of a fault.
   */
  boolean hasRecurred() {
    return trainingCounts[slot] > 0;
  }

  /** Whether this time of day has a baseline. */
  boolean isKnown() {
    return isKnown;
  }

  /** The baseline calls per step. */
  double baselineCalls() {
    return baselineCalls;
  }

  /** The lowest baseline of this slot and its neighbours, because daily events can shift. */
  double lowestCalls() {
    return lowestCalls;
  }

  /** The highest baseline of this slot and its neighbours. */
  double highestCalls() {
    return highestCalls;
  }

  /** Whether traffic jumps around this time, as at a market's open, so the baseline is blurred. */
  boolean isAtEdge() {
    double before = calls[neighbour(-1)];
    double after = calls[neighbour(1)];
    return isKnown && Math.max(before, after) > 3 * Math.min(before, after) + 3;
  }

  /**
   * Whether traffic may stop now, on the first day of its kind. The first Saturday has only its
   * last minutes as a baseline. A market that trades until Friday's midnight would look like an
   * outage, and so would the daily close at 20:00. A stop at any other time still counts.
   */
  boolean mayClose() {
    return !isKnown
        && !hasRecurred()
        && trainingCounts[ofOtherDays(0)] > 0
        && (slot % SLOTS == 0
            || calls[ofOtherDays(-1)] > 2 * Math.min(calls[ofOtherDays(0)], calls[ofOtherDays(1)]));
  }

  /** A nearby slot of the other kind of day. */
  private int ofOtherDays(int distance) {
    return (neighbour(distance) + SLOTS) % (2 * SLOTS);
  }

  /** Whether durations jump around this time by more than the noise of their baseline. */
  boolean hasDurationEdge() {
    return isKnown && highestDuration - lowestDuration > 0.1 + 0.2 / Math.sqrt(baselineCalls + 1);
  }

  /** At an edge, all nearby durations are normal, because a job may run a little early or late. */
  DurationModel.Forecast forecast(double smallestRise, double fastFactor) {
    double offset = isKnown ? baselineDuration : 0;
    return hasDurationEdge()
        ? new DurationModel.Forecast(
            offset,
            Math.max(0, offset - lowestDuration),
            Math.max(0, highestDuration - offset),
            smallestRise,
            fastFactor)
        : new DurationModel.Forecast(offset, 0, 0, smallestRise, fastFactor);
  }

  /** The highest fraction of slow calls in this slot and its neighbours. */
  double highestSlowShare() {
    return highestSlow;
  }

  /**
   * Counts the current step.
   *
   * @param isFaulty whether it looks like a fault, which enters the baseline only if it recurs
   */
  void count(long stepCalls, double sumLogMillis, double slowCalls, boolean isFaulty) {
    if (isSpecialDay) {
      return;
    }
    slotSteps++;
    faultySteps += isFaulty ? 1 : 0;
    slotCalls += stepCalls;
    slotLogs += sumLogMillis;
    slotSlow += slowCalls;
  }

  private void learn(double level, double weight) {
    if (slot >= 0 && slotSteps > SLOT_STEPS / 2) {
      double gain = gain();
      learnCalls(gain, weight);
      learnDurations(gain, level, weight);
      if (gain > 0 && trainingCounts[slot] < 100) {
        trainingCounts[slot]++;
      }
    }
    clearSlot();
  }

  private void clearSlot() {
    slotSteps = 0;
    faultySteps = 0;
    slotCalls = 0;
    slotLogs = 0;
    slotSlow = 0;
  }

  /**
   * The slot's learning rate. A fault that recurs, such as a nightly job, is learned in full. A
   * single occurrence is ignored.
   */
  private double gain() {
    boolean wasFaulty = faulty.get(slot);
    boolean isFaulty = faultySteps > FAULTY_FRACTION * slotSteps;
    faulty.set(slot, isFaulty);
    if (trainingCounts[slot] == 0 || (isFaulty && wasFaulty)) {
      return 1;
    }
    return isFaulty ? 0 : Math.max(0.25, 1.0 / (trainingCounts[slot] + 1));
  }

  /** A large change in traffic is learned in full if it recurs, even if it was not a fault. */
  private void learnCalls(double gain, double weight) {
    double mean = slotCalls / slotSteps;
    double known = calls[slot];
    double highest = 3 * known + 1;
    boolean isFewer = mean < known / 2 - 3 * Math.sqrt(weight * known / slotSteps);
    byte direction = (byte) (trainingCounts[slot] == 0 ? 0 : mean > highest ? 1 : isFewer ? -1 : 0);
    if (trainingCounts[slot] == 0 || (direction != 0 && direction == change[slot])) {
      calls[slot] = (float) mean;
    } else {
      calls[slot] += (float) (gain * (Math.min(mean, highest) - known));
    }
    change[slot] = direction;
  }

  private void learnDurations(double gain, double level, double weight) {
    if (slotCalls > 0) {
      double above = Math.clamp(slotLogs / slotCalls - level, -1, 1);
      // Trust sampled data less: the error of its mean would look anomalous once sampling ends.
      double trust = slotCalls / (slotCalls + 30 * weight * weight);
      duration.add(slot, (float) (gain * trust * (above - duration.at(slot))));
      slow.add(slot, (float) (gain * trust * (slotSlow / slotCalls - slow.at(slot))));
    }
  }

  /**
   * Shifts all slots to a time zone that is {@code seconds} ahead. Weekend slots that cross
   * midnight are cleared, because one of their two source days was a weekday.
   */
  void shift(int seconds) {
    int distance = Math.round((float) seconds / SLOT_SECONDS);
    float[] oldCalls = calls.clone();
    float[] oldDuration = duration.toArray();
    float[] oldSlow = slow.toArray();
    byte[] oldTrainingCounts = trainingCounts.clone();
    for (int to = 0; to < 2 * SLOTS; to++) {
      int inDay = to % SLOTS - distance;
      int from = to - to % SLOTS + Math.floorMod(inDay, SLOTS);
      boolean isKept = to < SLOTS || (inDay >= 0 && inDay < SLOTS);
      calls[to] = isKept ? oldCalls[from] : 0;
      duration.set(to, isKept ? oldDuration[from] : 0);
      slow.set(to, isKept ? oldSlow[from] : 0);
      trainingCounts[to] = isKept ? oldTrainingCounts[from] : 0;
    }
    Arrays.fill(change, (byte) 0);
    faulty.clear();
    rangesOf = null;
    clearSlot();
  }

  void transfer(State state) {
    state.fill(trainingCounts);
    for (int i = 0; i < trainingCounts.length; i++) {
      if (trainingCounts[i] > 0) {
        calls[i] = state.of(calls[i]);
        duration.set(i, state.of(duration.at(i)));
        slow.set(i, state.of(slow.at(i)));
        change[i] = state.of(change[i]);
      }
    }
    long[] faultyWords = faulty.toLongArray();
    long[] words =
        Arrays.copyOf(faultyWords, state.count(faultyWords.length, 2 * SLOTS / Long.SIZE));
    Arrays.setAll(words, i -> state.of(words[i]));
    faulty.or(BitSet.valueOf(words));
    slot = state.of(slot);
    slotSteps = state.of(slotSteps);
    faultySteps = state.of(faultySteps);
    slotCalls = state.of(slotCalls);
    slotLogs = state.of(slotLogs);
    slotSlow = state.of(slotSlow);
  }
}
