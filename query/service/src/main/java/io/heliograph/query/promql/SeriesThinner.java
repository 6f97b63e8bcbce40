package io.heliograph.query.promql;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.MetricStoreStatistics;
import io.heliograph.metricstore.SeriesUsage;
import io.heliograph.metricstore.StoredMetrics;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.deletion.RuleCompiler;
import io.heliograph.metricstore.deletion.SeriesRules;
import io.heliograph.metricstore.deletion.SeriesThinning;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Applies retention rules to the series of one shard. It reads only indexes, one day at a time. */
public final class SeriesThinner {

  /** Evaluates the decisions of this class in the metric store. */
  public static final RuleCompiler COMPILER = RuleMatcher::new;

  /**
   * The data that rules would remove.
   *
   * @param seriesCount the number of series in the day that loses the most
   * @param metricNames the OTLP names of the affected metrics, sorted
   * @param warnings why the figures are incomplete; empty if they are complete
   */
  public record Removal(
      long seriesCount,
      long pointCount,
      long sizeBytes,
      List<String> metricNames,
      List<Warning> warnings) {

    public static final Removal NONE = new Removal(0, 0, 0, List.of(), List.of());

    /** The removal in this shard and in another one. */
    public Removal plus(Removal other) {
      return plus(other, seriesCount + other.seriesCount);
    }

    private Removal plus(Removal other, long series) {
      return new Removal(
          series,
          pointCount + other.pointCount,
          sizeBytes + other.sizeBytes,
          union(metricNames, other.metricNames),
          union(warnings, other.warnings));
    }

    private static <T extends Comparable<T>> List<T> union(List<T> some, List<T> others) {
      return Stream.concat(some.stream(), others.stream()).distinct().sorted().toList();
    }
  }

  private SeriesThinner() {}

  /**
   * Checks a rule's selector, which may be empty.
   *
   * @param field the request field that holds the selector
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the selector is invalid
   */
  public static void validate(String field, String selector) {
    if (!selector.isBlank()) {
      var _ = SeriesSelection.parse(field, selector);
    }
  }

  /** Restricts a selector of the form <code>{MATCHERS}</code> to the series of a scope. */
  public static String restrict(String selector, ServiceScope scope) {
    return scope.isAll()
        ? selector
        : "{%s!=\"%s\", %s"
            .formatted(RuleMatcher.OUTSIDE_SCOPE, scope.encode(), selector.substring(1));
  }

  /** The decision for a UTC day; empty if a part of the day could not be read. */
  public static Optional<SeriesThinning> decide(
      LocalShard shard, Call call, long dayUnixNanos, SeriesRules rules) {
    List<Warning> warnings = new ArrayList<>();
    SeriesThinning decision = decide(shard, call, dayUnixNanos, rules, warnings);
    return warnings.isEmpty() ? Optional.of(decision) : Optional.empty();
  }

  private static SeriesThinning decide(
      LocalShard shard, Call call, long day, SeriesRules rules, List<Warning> warnings) {
    Set<String> metrics = new TreeSet<>();
    Set<String> queryNames = new TreeSet<>();
    try (SeriesScan scan =
        removed(shard, rules)
            .surveySeries(call.scope(), day, day + Windows.DAY_NANOS, call.budget())) {
      Set<String> exempt = rules.keepsExemplars() ? scan.metricsWithExemplars() : Set.of();
      for (Metric metric : scan.metricsInRange()) {
        if (!exempt.contains(metric.name())) {
          metrics.add(metric.name());
          queryNames.addAll(MetricMatch.allNames(metric));
        }
      }
      if (!metrics.isEmpty()
          && !keptResources(shard, call, day, rules).containsAll(scan.resourcesInRange())) {
        queryNames.add(TargetInfo.NAME);
      }
      warnings.addAll(scan.statistics().warnings());
    }
    return new SeriesThinning(
        call.tenant(), day, rules, List.copyOf(metrics), List.copyOf(queryNames));
  }

  private static Set<OtlpBytes> keptResources(
      LocalShard shard, Call call, long day, SeriesRules rules) {
    try (SeriesScan scan =
        shard
            .metrics()
            .matching(new RuleMatcher(rules).negate())
            .surveySeries(call.scope(), day, day + Windows.DAY_NANOS, call.budget())) {
      return Set.copyOf(scan.resourcesInRange());
    }
  }

  private static StoredMetrics removed(LocalShard shard, SeriesRules rules) {
    return shard.metrics().matching(new RuleMatcher(rules));
  }

  /** The data in a range that the rules would remove. */
  public static Removal preview(LocalShard shard, Call call, TimeRange range, SeriesRules rules) {
    MetricStoreStatistics stored = shard.metrics().statistics(call.tenant());
    long start = Math.max(range.startUnixNanos(), stored.oldestUnixNanos());
    long end = Math.min(range.endUnixNanos(), stored.newestUnixNanos() + 1);
    Removal total = Removal.NONE;
    while (start < end && total.warnings().isEmpty()) {
      long next = Math.min(end, Windows.dayOf(start) + Windows.DAY_NANOS);
      Removal day = previewDay(shard, call, new TimeRange(start, next), rules);
      total = total.plus(day, Math.max(total.seriesCount(), day.seriesCount()));
      start = next;
    }
    return total;
  }

  private static Removal previewDay(
      LocalShard shard, Call call, TimeRange range, SeriesRules rules) {
    List<Warning> warnings = new ArrayList<>();
    long start = range.startUnixNanos();
    SeriesThinning decision = decide(shard, call, Windows.dayOf(start), rules, warnings);
    SeriesUsage usage =
        removed(shard, rules)
            .usage(
                call.scope(),
                decision.filter(),
                start,
                range.endUnixNanos(),
                _ -> "",
                call.budget());
    warnings.addAll(usage.warnings());
    SeriesUsage.Amount sum = usage.services().getOrDefault("", new SeriesUsage.Amount(0, 0, 0));
    return new Removal(sum.series(), sum.points(), sum.sizeBytes(), decision.metrics(), warnings);
  }
}
