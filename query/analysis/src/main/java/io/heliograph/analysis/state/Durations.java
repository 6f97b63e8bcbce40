package io.heliograph.analysis.state;

import io.heliograph.tracestore.red.DurationBuckets;
import java.util.Arrays;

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

  Durations plus(Durations other) {
    if (weights.length == 0 || other.weights.length == 0) {
      Durations used = weights.length == 0 ? other : this;
      return new Durations(used.offset, used.weights, zeros + other.zeros);
    }
    int first = Math.min(offset, other.offset);
    double[] sum =
        new double[Math.max(offset + weights.length, other.offset + other.weights.length) - first];
    System.arraycopy(weights, 0, sum, offset - first, weights.length);
    for (int i = 0; i < other.weights.length; i++) {
      sum[other.offset - first + i] += other.weights[i];
    }
    return new Durations(first, sum, zeros + other.zeros);
  }

  Durations times(double factor) {
    double[] scaled = new double[weights.length];
    Arrays.setAll(scaled, i -> factor * weights[i]);
    return new Durations(offset, scaled, factor * zeros);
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
