package io.heliograph.query.promql;

import com.google.common.collect.Lists;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A tenant's metrics as the series that Prometheus makes of them. OTLP series that get the same
 * labels and follow each other are one; series that are sent at the same time get {@link
 * DistinguishingLabels}. Thread-safe.
 */
public final class StoreSeries implements SeriesSource {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Groups that a thread reads in one go: neighbours share pages. */
  private static final int GROUPS_AT_ONCE = 16;

  private final MetricStore store;
  private final String tenant;
  private final SearchBudget budget;
  private final Set<String> warnings = new ConcurrentSkipListSet<>();

  /**
   * @param budget of everything that is read
   */
  public StoreSeries(MetricStore store, String tenant, SearchBudget budget) {
    this.store = store;
    this.tenant = tenant;
    this.budget = budget;
  }

  /** The warnings so far. */
  public Set<String> warnings() {
    return Set.copyOf(warnings);
  }

  @Override
  public void select(
      List<LabelMatcher> matchers,
      long fromUnixMillis,
      long toUnixMillis,
      Consumer<StoredSeries> sink) {
    evaluate(matchers, SampleRange.of(fromUnixMillis, toUnixMillis), Optional::of, sink);
  }

  @Override
  public <T> void evaluate(
      List<LabelMatcher> matchers,
      SampleRange range,
      Function<StoredSeries, Optional<T>> evaluation,
      Consumer<T> sink) {
    if (range.from() > range.to() || range.to() < 0) {
      return;
    }
    StoreSelector selector = new StoreSelector(matchers);
    try (SeriesScan scan = scan(store, tenant, range.from(), range.to(), budget)) {
      Queue<GroupReader> idle = new ConcurrentLinkedQueue<>();
      Function<List<SeriesGroup>, List<T>> reading =
          groups -> {
            GroupReader known = idle.poll();
            GroupReader reader =
                known == null
                    ? new GroupReader(scan.reader(), selector.onParts(), range.summaries())
                    : known;
            List<T> results = new ArrayList<>();
            for (SeriesGroup group : groups) {
              for (StoredSeries series : reader.read(group)) {
                evaluation.apply(series).ifPresent(results::add);
              }
            }
            idle.add(reader);
            return results;
          };
      int threads = Runtime.getRuntime().availableProcessors();
      new SeriesAhead<>(reading, threads, budget::fork)
          .forEach(
              parts(SeriesGroups.of(scan, selector, range, budget)),
              results -> results.forEach(sink));
      if (selector.wantsTargetInfo()) {
        new TargetInfo(scan, selector, range)
            .forEach(series -> evaluation.apply(series).ifPresent(sink));
      }
      idle.forEach(GroupReader::close);
      warnings.addAll(scan.statistics().warnings());
    }
  }

  /** Begins a scan of the samples between two times, both included. */
  static SeriesScan scan(
      MetricStore store, String tenant, long fromMillis, long toMillis, SearchBudget budget) {
    return store.scanSeries(tenant, nanos(Math.max(0, fromMillis)), nanos(toMillis + 1), budget);
  }

  private static long nanos(long millis) {
    return millis > Long.MAX_VALUE / NANOS_PER_MILLI ? Long.MAX_VALUE : millis * NANOS_PER_MILLI;
  }

  private static List<List<SeriesGroup>> parts(List<SeriesGroup> groups) {
    return Lists.partition(groups, GROUPS_AT_ONCE);
  }
}
