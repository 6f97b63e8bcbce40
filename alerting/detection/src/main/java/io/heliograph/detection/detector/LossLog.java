package io.heliograph.detection.detector;

import io.heliograph.detection.model.State;

/** A service's mean prediction loss per day. Each step's loss is computed before training on it. */
final class LossLog {

  /** Today, and the two weeks before. */
  private static final int DAYS = 15;

  private static final int DAY_SECONDS = 86_400;

  /** Indexed by the epoch day, modulo the array length. */
  private final double[] sums = new double[DAYS];

  private final int[] counts = new int[DAYS];
  private long lastDay;

  void add(long unixSeconds, double loss) {
    long day = unixSeconds / DAY_SECONDS;
    long passed = Math.min(DAYS, day - lastDay);
    for (long i = 0; i < passed; i++) {
      int index = (int) ((day - i) % DAYS);
      sums[index] = 0;
      counts[index] = 0;
    }
    lastDay = day;
    int index = (int) (day % DAYS);
    sums[index] += loss;
    counts[index]++;
  }

  /** Returns the mean of one day; 0 if there is no data. */
  double daysAgo(int days) {
    int index = (int) (Math.max(0, lastDay - days) % DAYS);
    return counts[index] == 0 ? 0 : sums[index] / counts[index];
  }

  /** Returns the mean of {@code days} days that end {@code daysAgo} days ago; 0 without data. */
  double mean(int daysAgo, int days) {
    double sum = 0;
    int count = 0;
    for (int ago = daysAgo; ago < daysAgo + days; ago++) {
      int index = (int) (Math.max(0, lastDay - ago) % DAYS);
      sum += sums[index];
      count += counts[index];
    }
    return count == 0 ? 0 : sum / count;
  }

  void transfer(State state) {
    lastDay = state.of(lastDay);
    for (int i = 0; i < DAYS; i++) {
      sums[i] = state.of(sums[i]);
      counts[i] = state.of(counts[i]);
    }
  }
}
