package io.heliograph.analysis.slo;

import io.heliograph.analysis.dropped.DroppedSpanReader;
import io.heliograph.analysis.slo.objective.Indicator;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.api.v1.DroppedSpans;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.storage.budget.ThinnedRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Counts the events of one indicator. Times are Unix milliseconds. Confined to one thread. */
final class EventQueries {

  static final long NANOS_PER_MILLI = 1_000_000;

  /** Ranges are split at multiples of this many steps, to stay below the limit of a query. */
  private static final int STEPS_PER_QUERY = 10_800;

  /** Evaluates an indicator's expressions at steps. */
  @FunctionalInterface
  interface Engine {
    QueryResponse query(Call call, QueryRequest request);
  }

  /** Returns the events of each step. */
  @FunctionalInterface
  interface Counter {
    List<Events> count(EventQueries queries, CountedSteps steps);

    /** The end of the latest step so far whose events are missing if its spans were removed. */
    default long needsSpansUntil() {
      return 0;
    }
  }

  private final Engine promql;
  private final Call call;
  private final Indicator indicator;
  private final Counter counter;
  private final Set<Warning> warnings = new LinkedHashSet<>();
  private final Set<String> infos = new LinkedHashSet<>();
  private boolean hasSkippedValues;

  EventQueries(SloSources sources, Call call, Objective objective) {
    this(sources.promql()::query, call, objective.indicator(), counter(sources, objective));
  }

  private EventQueries(Engine promql, Call call, Indicator indicator, Counter counter) {
    this.promql = promql;
    this.call = call;
    this.indicator = indicator;
    this.counter = counter;
  }

  private static Counter counter(SloSources sources, Objective objective) {
    if (objective.intervals().isPresent()) {
      return new IntervalHistory(sources, objective);
    }
    return objective
        .bucket()
        .<Counter>map(bucket -> new ThresholdCounter(sources, objective, bucket))
        .orElse((queries, steps) -> queries.count(objective.indicator(), steps));
  }

  /** Queries for another indicator in the same call, with their own warnings. */
  EventQueries of(Indicator other) {
    return new EventQueries(promql, call, other, (queries, steps) -> queries.count(other, steps));
  }

  /** Whether a count was NaN or infinite, and was taken as 0. */
  boolean hasSkippedValues() {
    return hasSkippedValues;
  }

  /** The reasons why counts may be incomplete. */
  Set<Warning> warnings() {
    return warnings;
  }

  /** Whether the call has read all its data so far. */
  boolean isComplete() {
    return warnings.isEmpty() && call.shards().isCacheable() && call.budget().thinned().isEmpty();
  }

  /** The engine's hints, such as that a metric does not look like a counter. */
  Set<String> infos() {
    return infos;
  }

  /** The times up to which size limits have dropped data that the counts after a time lack. */
  List<CallShards.Horizon> horizons(long start) {
    return call.shards().horizons().stream()
        .filter(horizon -> !horizon.signal().equals("traces") || counter.needsSpansUntil() > start)
        .toList();
  }

  /** Whether retention rules have removed spans whose events the counts of a range lack. */
  boolean lacksSpans(long start, long end) {
    long last = Math.min(end, counter.needsSpansUntil());
    return start < last
        && thinnedSpans(call).stream()
            .anyMatch(
                range -> range.within(start * NANOS_PER_MILLI, last * NANOS_PER_MILLI).isPresent());
  }

  /** The ranges in which a call has read spans that retention rules had thinned. */
  static List<ThinnedRange> thinnedSpans(Call call) {
    return call.budget().thinned().stream()
        .filter(range -> range.signal().equals("traces"))
        .toList();
  }

  /** The events after {@code start} and up to {@code end}. */
  Events between(long start, long end) {
    return start >= end ? Events.NONE : counter.count(this, oneStep(start, end)).getFirst();
  }

  private CountedSteps oneStep(long start, long end) {
    return new CountedSteps(uncached(call), start, end - start, 1);
  }

  /** For a range that is unlikely to be requested again, so it must not displace cached results. */
  static Call uncached(Call call) {
    return new Call(call.scope(), call.budget(), false, call.shards());
  }

  /** Whether a query has a result in a short range. */
  boolean occursBetween(Indicator.Count query, long start, long end) {
    return start < end && query(promql, query, oneStep(start, end)).getSeriesCount() > 0;
  }

  /** The values of a label in a query's results for a range, sorted. */
  List<String> labelValues(Indicator.Count query, String label, long start, long end) {
    return start >= end
        ? List.of()
        : query(promql, query, oneStep(start, end)).getSeriesList().stream()
            .map(series -> series.getLabelsOrDefault(label, ""))
            .sorted()
            .toList();
  }

  /** Whether a query has a result in any of the steps that overlap a range. */
  boolean occursInSteps(Indicator.Count query, long start, long end, long step) {
    return runs(call, Math.floorDiv(start, step) * step, Math.ceilDiv(end, step) * step, step)
        .stream()
        .anyMatch(run -> query(promql, query, run).getSeriesCount() > 0);
  }

  /** As {@link DroppedSpanReader#read}. */
  List<DroppedSpans> droppedSpans(String service, String environment, long start, long end) {
    return new DroppedSpanReader(promql::query, call, service, environment).read(start, end);
  }

  /** The services that the queries can read. */
  ServiceNames services() {
    return call.scope().services().visibleNames();
  }

  /** The events of consecutive steps. Both bounds are multiples of the step. */
  List<Events> inSteps(long start, long end, long step) {
    // Newest first, because a counter may estimate old steps from later ones.
    List<Events> events = new ArrayList<>();
    for (CountedSteps run : runs(call, start, end, step).reversed()) {
      events.addAll(0, counter.count(this, run));
    }
    return events;
  }

  /** Divides steps among queries. Both bounds are multiples of the step. */
  static List<CountedSteps> runs(Call call, long start, long end, long step) {
    List<CountedSteps> runs = new ArrayList<>();
    long querySpan = step * STEPS_PER_QUERY;
    for (long from = start; from < end; ) {
      long to = Math.min(end, Math.floorDiv(from, querySpan) * querySpan + querySpan);
      runs.add(new CountedSteps(call, from, step, (int) ((to - from) / step)));
      from = to;
    }
    return runs;
  }

  /** The events of an indicator in PromQL. */
  List<Events> count(Indicator counted, CountedSteps steps) {
    return count(promql, counted, steps);
  }

  List<Events> count(Engine engine, Indicator counted, CountedSteps steps) {
    double[] part = values(engine, counted.part(), steps, 0);
    double[] total = values(engine, counted.total(), steps, 0);
    List<Events> events = new ArrayList<>(steps.count());
    for (int i = 0; i < steps.count(); i++) {
      events.add(new Events(counted.isPartGood() ? total[i] - part[i] : part[i], total[i]));
    }
    return events;
  }

  /** The value of a PromQL count in each step; 0 if it has none. */
  double[] values(Indicator.Count count, CountedSteps steps) {
    return values(promql, count, steps, 0);
  }

  double[] valuesOrNan(Indicator.Count count, CountedSteps steps) {
    return values(promql, count, steps, Double.NaN);
  }

  private double[] values(Engine engine, Indicator.Count count, CountedSteps steps, double absent) {
    QueryResponse response = query(engine, count, steps);
    warnings.addAll(ApiWarnings.of(response));
    infos.addAll(response.getInfosList());
    double[] values = new double[steps.count()];
    Arrays.fill(values, absent);
    response.getSeriesList().forEach(series -> copy(series, steps.end(0), steps.step(), values));
    return values;
  }

  private QueryResponse query(Engine engine, Indicator.Count count, CountedSteps steps) {
    QueryRequest request =
        QueryRequest.newBuilder()
            .setQuery(count.over(Duration.ofMillis(steps.step())))
            .setStartUnixNano(steps.end(0) * NANOS_PER_MILLI)
            .setEndUnixNano(steps.end() * NANOS_PER_MILLI)
            .setStepNanos(steps.step() * NANOS_PER_MILLI)
            .setLookbackNanos(
                indicator.readsOnlyCounters() ? Indicator.COUNTER_GAP_MAX.toNanos() : 0)
            .build();
    long reservedBytes = call.budget().reservedBytes();
    try {
      return engine.query(steps.call(), request);
    } finally {
      call.budget().release(Math.max(0, call.budget().reservedBytes() - reservedBytes));
    }
  }

  private void copy(QueriedSeries series, long first, long step, double[] values) {
    if (series.getHistogramsCount() > 0) {
      throw new IllegalArgumentException(
          "ratio: returns a histogram (expected: a number, such as histogram_count of its rate)");
    }
    for (int i = 0; i < series.getValuesCount(); i++) {
      if (Double.isFinite(series.getValues(i))) {
        values[(int) ((series.getTimesUnixNano(i) / NANOS_PER_MILLI - first) / step)] =
            series.getValues(i);
      } else {
        hasSkippedValues = true;
      }
    }
  }
}
