package io.heliograph.promql.range;

import com.google.common.primitives.ImmutableIntArray;
import io.heliograph.promql.series.FloatSamples;
import java.util.Arrays;

/** The positions of a counter's resets, computed once for all overlapping ranges. Immutable. */
final class ResetPositions {

  /** Up to this many positions, a linear scan is faster than a binary search. */
  private static final int LINEAR_SCAN_MAX = 8;

  private final int[] resets;
  private final int[] overlaps;

  private ResetPositions(int[] resets, int[] overlaps) {
    this.resets = resets;
    this.overlaps = overlaps;
  }

  static ResetPositions of(FloatSamples samples) {
    ImmutableIntArray.Builder resets = ImmutableIntArray.builder(0);
    ImmutableIntArray.Builder overlaps = ImmutableIntArray.builder(0);
    if (samples.hasOneStart()) {
      addFalls(samples, resets);
    } else {
      addFallsAndStarts(samples, resets, overlaps);
    }
    return new ResetPositions(resets.build().toArray(), overlaps.build().toArray());
  }

  private static void addFalls(FloatSamples samples, ImmutableIntArray.Builder resets) {
    for (int i = samples.firstFall(1); i < samples.size(); i = samples.firstFall(i + 1)) {
      resets.add(i);
    }
  }

  private static void addFallsAndStarts(
      FloatSamples samples, ImmutableIntArray.Builder resets, ImmutableIntArray.Builder overlaps) {
    for (int i = 1; i < samples.size(); i++) {
      long start = samples.startTime(i);
      long previousStart = samples.startTime(i - 1);
      long previousTime = samples.time(i - 1);
      if (samples.value(i) < samples.value(i - 1)
          || StartTimes.isReset(previousStart, previousTime, start, samples.time(i))) {
        resets.add(i);
      }
      if (StartTimes.isOverlap(previousStart, previousTime, start)) {
        overlaps.add(i);
      }
    }
  }

  /** The sum of the values before the resets at the samples {@code [from, to)}. */
  double lost(FloatSamples samples, int from, int to) {
    double lost = 0;
    for (int i = firstFrom(resets, from); i < resets.length && resets[i] < to; i++) {
      lost += samples.value(resets[i] - 1);
    }
    return lost;
  }

  /** Whether a sample in {@code [from, to)} has a start time that overlaps the previous sample. */
  boolean hasOverlap(int from, int to) {
    int first = firstFrom(overlaps, from);
    return first < overlaps.length && overlaps[first] < to;
  }

  /** The index of the first position at or after a sample. */
  private static int firstFrom(int[] positions, int sample) {
    if (positions.length > LINEAR_SCAN_MAX) {
      int found = Arrays.binarySearch(positions, sample);
      return found < 0 ? -found - 1 : found;
    }
    int index = 0;
    while (index < positions.length && positions[index] < sample) {
      index++;
    }
    return index;
  }
}
