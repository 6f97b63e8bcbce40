package io.heliograph.logql.metric;

/**
 * Aggregates of the values of consecutive lines. Summaries of lines that follow each other can be
 * put together, so that no value is looked at twice. Confined to one thread.
 */
final class Summary {

  private static final double NANOS_PER_SECOND = 1e9;

  /** Distance of lines, relative to their average, from which on one is missing. */
  private static final double MISSING = 1.1;

  private long count;
  private double sum;
  private double min = Double.POSITIVE_INFINITY;
  private double max = Double.NEGATIVE_INFINITY;
  private double first;
  private double last;
  private long firstNanos;
  private long lastNanos;
  private double mean;

  /** Sum of the squared distances from the mean. */
  private double squares;

  /** Sum of the values that a lower one followed: what a counter lost when it began anew. */
  private double fallen;

  void add(long unixNanos, double value) {
    if (count == 0) {
      first = value;
      firstNanos = unixNanos;
    } else if (value < last) {
      fallen += last;
    }
    count++;
    sum += value;
    min = Math.min(min, value);
    max = Math.max(max, value);
    last = value;
    lastNanos = unixNanos;
    double distance = value - mean;
    mean += distance / count;
    squares += distance * (value - mean);
  }

  /** This one and one of later lines. */
  Summary with(Summary later) {
    if (count == 0 || later.count == 0) {
      return count == 0 ? later : this;
    }
    Summary both = new Summary();
    both.count = count + later.count;
    both.sum = sum + later.sum;
    both.min = Math.min(min, later.min);
    both.max = Math.max(max, later.max);
    both.first = first;
    both.firstNanos = firstNanos;
    both.last = later.last;
    both.lastNanos = later.lastNanos;
    both.fallen = fallen + later.fallen + (later.first < last ? last : 0);
    double distance = later.mean - mean;
    double share = (double) later.count / both.count;
    both.mean = mean + distance * share;
    both.squares = squares + later.squares + distance * distance * share * count;
    return both;
  }

  long count() {
    return count;
  }

  double sum() {
    return sum;
  }

  double min() {
    return min;
  }

  double max() {
    return max;
  }

  double first() {
    return first;
  }

  double last() {
    return last;
  }

  /** Variance of all values, not of a sample of them. */
  double variance() {
    return squares / count;
  }

  /**
   * The rate of a counter per second, as PromQL has it: between the first and the last line of a
   * range, and extrapolated to its ends where no lines are missing. 0 for a single line.
   */
  double counterRate(long rangeNanos, long endUnixNanos) {
    double sampled = (double) lastNanos - firstNanos;
    double increase = last - first + fallen;
    if (count < 2 || sampled == 0) {
      return increase / rangeNanos * NANOS_PER_SECOND;
    }
    double distance = sampled / (count - 1);
    double toStart = toEnd(firstNanos - (endUnixNanos - rangeNanos), distance);
    if (increase > 0 && first >= 0) {
      // A counter doesn't begin below zero.
      toStart = Math.min(toStart, sampled * first / increase);
    }
    double toEnd = toEnd(endUnixNanos - lastNanos, distance);
    return increase * (sampled + toStart + toEnd) / sampled / rangeNanos * NANOS_PER_SECOND;
  }

  private static double toEnd(long nanos, double distance) {
    return nanos >= distance * MISSING ? distance / 2 : (double) nanos;
  }
}
