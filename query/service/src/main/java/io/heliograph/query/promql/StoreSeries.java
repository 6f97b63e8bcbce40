package io.heliograph.query.promql;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.StoredMetrics;
import io.heliograph.metricstore.copy.CopyDetail;
import io.heliograph.metricstore.read.KeyedSelector;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.promql.series.JoinKeys;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.SeriesBatch;
import io.heliograph.promql.series.SeriesSource;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.series.OwnedSeries;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.budget.Truncation;
import io.heliograph.storage.search.TimeRange;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Presents the series that one shard owns as Prometheus series. Successive OTLP series with the
 * same labels are merged; concurrent ones get {@link DistinguishingLabels}. Thread-safe.
 */
final class StoreSeries implements SeriesSource {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /** The samples or step values in a batch, roughly: a few hundred microseconds of work. */
  private static final long BATCH_VALUES = 1 << 17;

  /** The scrape interval that the number of samples is estimated with. */
  private static final long SAMPLE_MILLIS = 15_000;

  /** The minimum batch size, unless there are very many steps. Neighbouring series share pages. */
  private static final int BATCH_GROUPS_MIN = 16;

  private static final int BATCH_GROUPS_MAX = 512;

  private final OwnedSeries owned;
  private final SearchBudget budget;
  private final RangeDecisions decisions;
  private final Set<Warning> warnings;
  private final Optional<JoinKeys> join;

  StoreSeries(OwnedSeries owned, RangeDecisions decisions) {
    this(owned, decisions, new ConcurrentSkipListSet<>(), Optional.empty());
  }

  private StoreSeries(
      OwnedSeries owned, RangeDecisions decisions, Set<Warning> warnings, Optional<JoinKeys> join) {
    this.warnings = warnings;
    this.join = join;
    this.owned = owned;
    this.budget = owned.call().budget();
    this.decisions = decisions;
  }

  /** The warnings so far. */
  Set<Warning> warnings() {
    return Set.copyOf(warnings);
  }

  /**
   * Adds the warnings of a scan or of another shard.
   *
   * @throws SearchBudgetExceededException if one reports a limit. The store is read series by
   *     series, so no step of a stopped read is exact
   */
  void warn(Collection<Warning> others) {
    for (Warning warning : others) {
      if (Truncation.isReason(warning)) {
        throw new SearchBudgetExceededException(warning);
      }
    }
    warnings.addAll(others);
  }

  /** Counts the series of this server alone. */
  @Override
  public OptionalInt estimateSeries(
      List<LabelMatcher> matchers, long fromUnixMillis, long toUnixMillis) {
    try (SeriesScan scan =
        owned.survey(owned.shard().metrics(), times(fromUnixMillis, toUnixMillis))) {
      StoreSelector selector = new StoreSelector(matchers);
      // The series of target_info are not in the index, and could be duplicates of any other.
      return selector.wantsTargetInfo()
          ? OptionalInt.empty()
          : OptionalInt.of(scan.estimate(selector.cachedSeries()));
    }
  }

  @Override
  public StoreSeries restrictedTo(JoinKeys keys) {
    return new StoreSeries(owned, decisions, warnings, Optional.of(keys));
  }

  @Override
  public void select(
      List<LabelMatcher> matchers,
      long fromUnixMillis,
      long toUnixMillis,
      Consumer<StoredSeries> sink) {
    evaluate(
        matchers, SampleRange.of(fromUnixMillis, toUnixMillis), 1, () -> SeriesBatch.copying(sink));
  }

  @Override
  public void evaluate(
      List<LabelMatcher> matchers,
      SampleRange range,
      int steps,
      Supplier<SeriesBatch<StoredSeries>> batches) {
    if (range.from() > range.to() || range.to() < 0) {
      return;
    }
    StoreSelector selector = new StoreSelector(matchers);
    TimeRange times = times(range.from(), range.to());
    StoredMetrics store =
        SelectorCopyRequest.open(owned.in(times), selector, times, CopyDetail.POINTS);
    try (SeriesScan scan = owned.scan(store, times);
        FirstEvents firstEvents = new FirstEvents(owned, store, selector, range)) {
      read(scan, firstEvents, selector, range, steps, batches);
      if (selector.wantsTargetInfo()) {
        new TargetInfo(scan, selector, range)
            .forEach(series -> {
              SeriesBatch<StoredSeries> batch = batches.get();
              batch.add(series);
              batch.merge();
            });
      }

      warn(scan.statistics().warnings());
    }
  }

  /** The selector's metrics count as read even if no series matches. */
  private SeriesGroups groups(SeriesScan scan, StoreSelector selector, SampleRange range) {
    selector.warnOfLimits(scan);
    IndexSelection selection = selector.series();
    if (selector.namesMetrics()) {
      scan.noteRead(
          selector.nameMatchers(), index -> selection.metrics().names(index, scan.budget()));
    }
    List<LabelMatcher> narrowed =
        join.map(keys -> JoinTargets.matchers(scan, selector, keys)).orElse(selector.matchers());
    SeriesGroups groups =
        SeriesGroups.select(
            scan,
            selector,
            new KeyedSelector(
                narrowed,
                narrowed.equals(selector.matchers())
                    ? selection
                    : new StoreSelector(narrowed).series()),
            LabelRequest.of(range),
            join.map(JoinKeys::names).orElse(List.of()));
    return groups.splitBy(
        decisions
            .labels(selector.matchers())
            .orElseGet(() -> groups.distinguishingLabels(scan, range)),
        scan);
  }

  /** Fills batches on all cores, and merges them in order. */
  private void read(
      SeriesScan scan,
      FirstEvents firstEvents,
      StoreSelector selector,
      SampleRange range,
      int steps,
      Supplier<SeriesBatch<StoredSeries>> batches) {
    SeriesGroups groups = groups(scan, selector, range);
    int[] needed = groups.needed(join);
    int count = needed.length;
    int batchSize = batchSize(groups, range, steps);
    int threads = ProcessBudget.OF_THIS_PROCESS.threads();
    long groupsInFlight =
        Math.min(count, OrderedParallelEvaluator.PARTS_PER_THREAD * threads * batchSize);
    scan.memory().reserve(groupsInFlight * steps * Double.BYTES);
    Queue<GroupReader> idle = new ConcurrentLinkedQueue<>();
    Function<Integer, SeriesBatch<StoredSeries>> reading =
        from -> {
          GroupReader known = idle.poll();
          GroupReader reader =
              known == null
                  ? new GroupReader(
                      groups, scan.reader(), firstEvents, selector.onParts(), range, scan.memory())
                  : known;
          SeriesBatch<StoredSeries> batch = batches.get();
          reader.read(
              needed,
              from,
              Math.min(count, from + batchSize),
              series -> {
                decisions.observe(series);
                batch.add(series);
              });
          idle.add(reader);
          return batch;
        };
    new OrderedParallelEvaluator<>(reading, threads, budget::fork)
        .forEach(
            () -> IntStream.iterate(0, from -> from < count, from -> from + batchSize).iterator(),
            SeriesBatch::merge);
    idle.forEach(GroupReader::close);
    // The series that the engine buffers still refer to these strings after the scan.
    budget.reserve(groups.series().textBytes());
  }

  /** Independent of the number of cores, so that sums are rounded the same way on every machine. */
  private static int batchSize(SeriesGroups groups, SampleRange range, int steps) {
    long values = Math.max(steps, (range.to() - Math.max(0, range.from())) / SAMPLE_MILLIS);
    int minSize = Math.clamp(BATCH_GROUPS_MIN * BATCH_VALUES / steps, 1, BATCH_GROUPS_MIN);
    return groups.areNumbers()
        ? Math.clamp(BATCH_VALUES / values, minSize, BATCH_GROUPS_MAX)
        : minSize;
  }

  /** The times of the points between two sample times, both included. */
  static TimeRange times(long fromMillis, long toMillis) {
    long start = nanos(Math.max(0, fromMillis));
    return new TimeRange(start, Math.max(start, nanos(Math.max(0, toMillis) + 1)));
  }

  private static long nanos(long millis) {
    return millis > Long.MAX_VALUE / NANOS_PER_MILLI ? Long.MAX_VALUE : millis * NANOS_PER_MILLI;
  }
}
