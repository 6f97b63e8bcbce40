package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The groups that a count query has returned recently. A query returns no value for a group without
 * log lines or spans, but a "fewer than" rule needs a zero there. Confined to one thread.
 */
final class KnownGroups {

  /**
   * How long a group is expected after its last value. Pods and hosts can disappear permanently.
   */
  static final Duration RETENTION = Duration.ofDays(1);

  /** A day of deploys among 5,000 pods gives about 20,000 pod names. */
  static final int GROUPS_MAX = 100_000;

  /** An entry of the map, and the strings of a few labels without their text. */
  private static final long GROUP_BYTES = 200;

  private static final long NEVER = Long.MIN_VALUE;

  private final boolean isGrouped;
  private final int groupsMax;
  private final RuleMemory memory;
  private final Map<Labels, Long> lastValueAt = new HashMap<>();
  private boolean lacksMemory;

  /**
   * @param isGrouped whether the query has a {@code by} clause. Without one, it counts zero even if
   *     no series is known
   */
  KnownGroups(boolean isGrouped, int groupsMax, RuleMemory memory) {
    this.memory = memory;
    this.isGrouped = isGrouped;
    this.groupsMax = groupsMax;
  }

  /** Remembers the groups of a result, and forgets those that have expired at its last step. */
  void remember(List<ValueSeries> result, EvaluationSteps steps) {
    lastValueAt.values().removeIf(last -> !isExpected(last, steps.end()));
    long bytes = lastValueAt.keySet().stream().mapToLong(KnownGroups::sizeBytes).sum();
    memory.use(bytes);
    lacksMemory = false;
    for (ValueSeries series : result) {
      if (series.unixMillis().length == 0) {
        continue;
      }
      if (!lastValueAt.containsKey(series.labels())) {
        if (lastValueAt.size() >= groupsMax || lacksMemory) {
          continue;
        }
        bytes += sizeBytes(series.labels());
        lacksMemory = !memory.tryUse(bytes);
        if (lacksMemory) {
          continue;
        }
      }
      lastValueAt.merge(
          series.labels(), series.unixMillis()[series.unixMillis().length - 1], Math::max);
    }
  }

  private static long sizeBytes(Labels group) {
    return GROUP_BYTES + group.sizeBytes() + group.textLength();
  }

  /**
   * Says that new groups are not remembered, and so cannot alert. This is not a warning about
   * incomplete data, which would keep the alerts of known groups from resolving for up to a day.
   */
  Set<String> notices() {
    return lastValueAt.size() < groupsMax && !lacksMemory
        ? Set.of()
        : Set.of(
            "the rule has had "
                + Math.min(groupsMax, lastValueAt.size())
                + " groups in a day, and does not notice when a further one stops; group by fewer labels");
  }

  /** Adds groups whose last value was at about the given times, unless they are known. */
  void expect(Map<Labels, Long> unixMillis) {
    unixMillis.forEach(lastValueAt::putIfAbsent);
  }

  /** A result with a zero at each step where an expected group has no value. */
  List<ValueSeries> withZeros(
      List<ValueSeries> result, EvaluationSteps steps, SearchBudget budget) {
    SortedMap<Labels, double[]> dense = new TreeMap<>();
    lastValueAt.keySet().forEach(labels -> dense.put(labels, empty(steps, budget)));
    for (ValueSeries series : result) {
      double[] values = dense.computeIfAbsent(series.labels(), _ -> empty(steps, budget));
      for (int i = 0; i < series.values().length; i++) {
        values[(int) ((series.unixMillis()[i] - steps.start()) / steps.interval())] =
            series.values()[i];
      }
    }
    dense.forEach((labels, values) -> fill(values, lastValueAt.getOrDefault(labels, NEVER), steps));
    if (!isGrouped) {
      double[] total = dense.computeIfAbsent(Labels.EMPTY, _ -> empty(steps, budget));
      for (int step = 0; step < total.length; step++) {
        int at = step;
        if (dense.values().stream().allMatch(values -> Double.isNaN(values[at]))) {
          total[step] = 0;
        }
      }
    }
    List<ValueSeries> filled = new ArrayList<>();
    dense.forEach((labels, values) -> filled.add(ValueSeries.of(labels, steps, values)));
    return filled;
  }

  private static double[] empty(EvaluationSteps steps, SearchBudget budget) {
    // Covers this array, and the times and values derived from it.
    budget.reserve(3L * Double.BYTES * steps.count());
    double[] values = new double[steps.count()];
    Arrays.fill(values, Double.NaN);
    return values;
  }

  private static void fill(double[] values, long lastBefore, EvaluationSteps steps) {
    long last = lastBefore;
    for (int step = 0; step < values.length; step++) {
      if (!Double.isNaN(values[step])) {
        last = steps.time(step);
      } else if (isExpected(last, steps.time(step))) {
        values[step] = 0;
      }
    }
  }

  private static boolean isExpected(long lastValueAt, long unixMillis) {
    return lastValueAt > unixMillis - RETENTION.toMillis();
  }
}
