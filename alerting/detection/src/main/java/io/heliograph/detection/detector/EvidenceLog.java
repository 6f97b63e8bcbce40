package io.heliograph.detection.detector;

import io.heliograph.detection.Step;
import io.heliograph.detection.model.State;
import java.util.Arrays;

/** A service's evidence over the last week, omitting steps too low to matter for any threshold. */
final class EvidenceLog {

  private static final long WEEK_SECONDS = 7 * 86_400;

  /** The minimum evidence that is kept. Lower values count as recovered at every threshold. */
  private static final double EVIDENCE_MIN = 0.6;

  /** The maximum number of steps kept. A service with more gets the highest threshold anyway. */
  private static final int ENTRIES_MAX = 8_192;

  private long[] times = new long[16];
  private float[] values = new float[16];
  private int size;

  void add(long unixSeconds, double evidence) {
    if (evidence < EVIDENCE_MIN) {
      return;
    }
    if (size == times.length) {
      makeRoom(unixSeconds);
    }
    times[size] = unixSeconds;
    values[size++] = (float) evidence;
  }

  private void makeRoom(long unixSeconds) {
    int expired = 0;
    while (expired < size && times[expired] <= unixSeconds - WEEK_SECONDS) {
      expired++;
    }
    if (expired == 0 && size == ENTRIES_MAX) {
      expired = ENTRIES_MAX / 8;
    }
    System.arraycopy(times, expired, times, 0, size - expired);
    System.arraycopy(values, expired, values, 0, size - expired);
    size -= expired;
    if (size > times.length / 2 && times.length < ENTRIES_MAX) {
      int length = Math.min(ENTRIES_MAX, 2 * times.length);
      times = Arrays.copyOf(times, length);
      values = Arrays.copyOf(values, length);
    }
  }

  /** Returns the fraction of a period in which there was enough evidence for an alert. */
  double share(long fromUnixSeconds, long toUnixSeconds) {
    int above = 0;
    for (int i = 0; i < size; i++) {
      above += values[i] >= 1 && times[i] > fromUnixSeconds ? 1 : 0;
    }
    return (double) above * Step.SECONDS / (toUnixSeconds - fromUnixSeconds);
  }

  int size() {
    return size;
  }

  long unixSeconds(int index) {
    return times[index];
  }

  double evidence(int index) {
    return values[index];
  }

  void transfer(State state) {
    size = state.count(size, ENTRIES_MAX);
    if (size > times.length) {
      times = new long[size];
      values = new float[size];
    }
    for (int i = 0; i < size; i++) {
      times[i] = state.of(times[i]);
      values[i] = state.of(values[i]);
    }
  }
}
