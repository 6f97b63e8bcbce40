package io.heliograph.analysis.kubernetes;

import io.heliograph.api.v1.KubernetesCondition;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much its CPU limit has slowed a pod in three minutes.
 *
 * @param ratio the share of CPU periods in which its worst container was throttled; without
 *     cAdvisor's metrics, the share of its limit that it used
 */
record Throttling(double ratio, boolean isOfPeriods) {
  private static final long WINDOW_NANOS = Duration.ofMinutes(3).toNanos();
  private static final double HIGH_PERIODS = 0.25;
  private static final double HIGH_USAGE = 0.9;

  /** Empty if the pod has no limit, or no metrics of its usage. */
  static Optional<Throttling> of(PodStatus pod, long time) {
    ObjectStatus status = pod.status;
    long start = time - WINDOW_NANOS;
    Stream<Throttling> ofPeriods =
        status.containers(StatusField.THROTTLED_PERIODS).stream()
            .map(name ->
                status.of(StatusField.THROTTLED_PERIODS, name).integral(start, time)
                    / status.of(StatusField.PERIODS, name).integral(start, time))
            .map(ratio -> new Throttling(ratio, true));
    double cores =
        status
            .of(StatusField.CPU_CORES)
            .until(time)
            .filter(run -> run.last() > start)
            .mapToDouble(History.Run::value)
            .average()
            .orElse(Double.NaN);
    return Stream.concat(
            ofPeriods,
            Stream.of(new Throttling(cores / pod.limit(StatusField.CPU_LIMIT, time), false)))
        .filter(one -> Double.isFinite(one.ratio))
        .max(Comparator.comparing(Throttling::isOfPeriods).thenComparingDouble(Throttling::ratio));
  }

  boolean isHigh() {
    return ratio >= (isOfPeriods ? HIGH_PERIODS : HIGH_USAGE);
  }

  Condition condition() {
    long percent = Math.round(100 * Math.min(1, ratio));
    return Condition.normal(
        KubernetesCondition.Kind.KIND_THROTTLED,
        isOfPeriods
            ? "throttled by the CPU limit in " + percent + " % of periods"
            : "at " + percent + " % of the CPU limit");
  }
}
