package io.heliograph.analysis.latency;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The intervals between two percentiles. Immutable.
 *
 * @param sample the paths of their {@link Sample}, in its order
 * @param weights see {@link Sample}
 */
record Band(long count, List<Path> sample, Map<Interval, Double> weights) {

  /**
   * @param paths may lack an interval that a late span has changed since it was sampled
   */
  static Band of(Sample sample, Map<Interval, Path> paths) {
    return new Band(
        sample.weightedCount(),
        sample.intervals().stream().map(paths::get).filter(Objects::nonNull).toList(),
        sample.weights());
  }

  /** The mean interval of the sample; 0 if it is empty. */
  double meanNanos() {
    return mean(sample.stream().mapToDouble(path -> weight(path) * path.interval().nanos()).sum());
  }

  double weight(Path path) {
    return weights.getOrDefault(path.interval(), 1.0);
  }

  /** Divides a weighted sum over the sample by the sum of its weights. */
  double mean(double sum) {
    return sum / Math.max(1, sample.stream().mapToDouble(this::weight).sum());
  }
}
