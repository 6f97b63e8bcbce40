package io.heliograph.analysis.state;

import io.heliograph.tracestore.red.DurationBuckets;

/** A weighted histogram with {@link DurationBuckets}. Durations are nanoseconds. Immutable. */
final class Durations {

  static final Durations NONE = new Durations(0, new double[0], 0);

  private final int offset;
  private final double[] weights;
  private final double zeros;
  private final double total;

  /** Takes ownership of the weights, of which the first is for the bucket {@code offset}. */
  Durations(int offset, double[] weights, double zeros) {
    this.offset = offset;
    this.weights = weights;
    this.zeros = zeros;
    double sum = zeros;
    for (double weight : weights) {
      sum += weight;
    }
    this.total = sum;
  }

  static Durations sum(Durations[] all) {
    int first = Integer.MAX_VALUE;
    int end = 0;
    for (Durations one : all) {
      if (one.weights.length > 0) {
        first = Math.min(first, one.offset);
        end = Math.max(end, one.offset + one.weights.length);
      }
    }
    first = Math.min(first, end);
    double[] sum = new double[end - first];
    double zeros = 0;
    for (Durations one : all) {
      zeros += one.zeros;
      for (int i = 0; i < one.weights.length; i++) {
        sum[one.offset - first + i] += one.weights[i];
      }
    }
    return new Durations(first, sum, zeros);
  }

  /** Whether every quantile is certain to be at least {@code min}, and below {@code max}. */
  boolean isWithin(long min, long max) {

    return weights.length > 0
        && (zeros > 0 ? 0 : DurationBuckets.nanos(offset)) >= min
        && DurationBuckets.nanos(offset + weights.length - 1) < max;
  }

  long sizeBytes() {
    return 48L + (long) Double.BYTES * weights.length;
  }

  /** The sum of both, after multiplying the weights of each. */
  Durations plus(double factor, Durations other, double otherFactor) {
    int first =
        weights.length == 0
            ? other.offset
            : other.weights.length == 0 ? offset : Math.min(offset, other.offset);
    double[] sum = new double[Math.max(lengthFrom(first), other.lengthFrom(first))];
    for (int i = 0; i < weights.length; i++) {
      sum[offset - first + i] = factor * weights[i];
    }
    for (int i = 0; i < other.weights.length; i++) {
      sum[other.offset - first + i] += otherFactor * other.weights[i];
    }
    return new Durations(first, sum, factor * zeros + otherFactor * other.zeros);
  }

  private int lengthFrom(int bucket) {
    return weights.length == 0 ? 0 : offset + weights.length - bucket;
  }

  /** The representative duration of a bucket; 0 if there are no spans. */
  long quantile(double share) {
    double remaining = share * total - zeros;
    int index = -1;
    while (remaining > 0 && index < weights.length - 1) {
      remaining -= weights[++index];
    }
    return index < 0 ? 0 : DurationBuckets.nanos(offset + index);
  }

  /** The fraction of the spans in the buckets above that of a duration. */
  double shareAbove(long nanos) {
    double above = 0;
    int first = Math.max(0, DurationBuckets.of(Math.max(1, nanos)) + 1 - offset);
    for (int i = first; i < weights.length; i++) {
      above += weights[i];
    }
    return above == 0 ? 0 : Math.min(1, above / total);
  }
}
