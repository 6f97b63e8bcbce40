package io.heliograph.query.admin;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import io.heliograph.api.v1.TargetSize;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.SeriesUsage;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.span.SpanSeriesFilter;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Finds the targets with the most series on this shard. All series of a target are in one shard, so
 * a large target causes skew. Span metrics belong to no target: every shard has a part of them.
 * Thread-safe.
 */
final class LargestTargets {

  private static final int COUNT = 3;

  /** The time range to search, ending at the tenant's newest point. */
  private static final Duration RANGE = Duration.ofMinutes(10);

  /** The search reads the series index, and open pages poll the status every few seconds. */
  private static final Duration REFRESH = Duration.ofMinutes(1);

  private static final Duration TIME_MAX = Duration.ofSeconds(1);

  private final MetricStore metrics;
  private final Budgets budgets;
  private final Cache<String, List<TargetSize>> byTenant =
      CacheBuilder.newBuilder().expireAfterWrite(REFRESH).build();

  LargestTargets(MetricStore metrics, Budgets budgets) {
    this.metrics = metrics;
    this.budgets = budgets.limitedTo(TIME_MAX);
  }

  List<TargetSize> of(Call call) {
    long newestUnixNanos = metrics.statistics(call.tenant()).newestUnixNanos();
    return newestUnixNanos == 0
        ? List.of()
        : byTenant.asMap().computeIfAbsent(call.tenant(), tenant -> find(tenant, newestUnixNanos));
  }

  private List<TargetSize> find(String tenant, long newestUnixNanos) {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      SeriesUsage usage =
          metrics.usage(
              TenantScope.all(tenant),
              new Filter.Not(SpanSeriesFilter.GENERATED),
              newestUnixNanos - RANGE.toNanos(),
              Long.MAX_VALUE,
              LargestTargets::name,
              budget);
      return usage.services().entrySet().stream()
          .map(target ->
              TargetSize.newBuilder()
                  .setName(target.getKey().isEmpty() ? "(no service name)" : target.getKey())
                  .setSeriesCount(target.getValue().series())
                  .build())
          .collect(
              Comparators.least(
                  COUNT,
                  Comparator.comparingLong((TargetSize target) -> -target.getSeriesCount())
                      .thenComparing(TargetSize::getName)));
    } catch (CapacityExceededException e) {
      // The status must not fail because queries have used up the memory.
      return List.of();
    }
  }

  private static String name(OtlpBytes resource) {
    String namespace = resource.attribute("service.namespace");
    String job = (namespace.isEmpty() ? "" : namespace + "/") + resource.attribute("service.name");
    return (job + " " + resource.attribute("service.instance.id")).strip();
  }
}
