package io.heliograph.alertingruntime.detection.step;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.detection.Step;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.span.SpanSeriesFilter;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a tenant's steps from the span metrics of all shards. Confined to one thread. */
public final class StoredSteps {

  public static final long NANOS_PER_SECOND = 1_000_000_000;

  private static final Filter OPERATIONS = named(SeriesMeaning.METRICS);
  private static final Filter ALL = Filter.or(OPERATIONS, named(SeriesMeaning.FEATURE_METRICS));

  /** The cache of meanings may be as large as one read. */
  private static final long CACHE_BYTES_MAX = ProcessBudget.OF_THIS_PROCESS.detectionReadBytes();

  /** The approximate memory of a meaning without its names. */
  private static final int MEANING_BYTES = 200;

  /** Longer than the baseline of an idle error pattern is kept. */
  private static final long PATTERN_SECONDS = 17 * 86_400;

  private final Metrics metrics;
  private final String tenant;

  /** Caches each series' meaning, so that its names are decoded only once. */
  private Map<SeriesId, SeriesMeaning> meanings = new HashMap<>();

  private long meaningBytes;
  private long points;

  private Function<ServiceId, String> naming = ServiceId::name;

  public StoredSteps(Metrics metrics, String tenant) {
    this.metrics = metrics;
    this.tenant = tenant;
  }

  /** The names of the services of all shards. Throws like {@link #read}. */
  public ServiceNames serviceNames(SearchBudget budget) {
    return new Traces(metrics.shards()).serviceNames(new Call(TenantScope.all(tenant), budget));
  }

  /** The error patterns that have no recent series; none if the search is incomplete. */
  public Set<String> withoutSeries(Set<String> patterns, long unixSeconds, MemoryBudget memory) {
    Filter filter =
        new Filter.In(
            Field.attribute(Level.ITEM, SpanSeriesFilter.ERROR_PATTERN),
            patterns.stream().map(Value::of).toList());
    long start = Math.max(0, unixSeconds - PATTERN_SECONDS) * NANOS_PER_SECOND;
    try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
      Metrics.FirstSeries found =
          metrics.firstSeries(
              new Call(TenantScope.all(tenant), budget),
              new SeriesQuery(filter, start, Long.MAX_VALUE, Integer.MAX_VALUE, false));
      Set<String> absent = new HashSet<>(found.statistics().complete() ? patterns : Set.of());
      found
          .series()
          .forEach(it -> absent.remove(SeriesLabels.of(it).get(SpanSeriesFilter.ERROR_PATTERN)));
      return absent;
    }
  }

  /** Sets the names of the services in the steps. Call it again whenever one of them changes. */
  public void name(Function<ServiceId, String> names) {
    forgetMeanings();
    naming = names;
  }

  /** Matches a plain name in a field, if a service's name can stand for it. */
  public static Filter mayBe(Field field, String service) {
    Stream<String> plain = ServiceId.ofQualified(service).stream().map(ServiceId::name);
    return new Filter.In(field, Stream.concat(Stream.of(service), plain).map(Value::of).toList());
  }

  private static Filter named(List<String> names) {
    return new Filter.In(Field.intrinsic("name"), names.stream().map(Value::of).toList());
  }

  /**
   * The steps in {@code [startUnixSeconds, endUnixSeconds)} in which something was received or data
   * may be lost, in order.
   *
   * @param seriesFilter filters the span metrics
   * @param resources filters the metrics of limited resources
   * @param budget the search budget; not closed by this method
   * @throws io.heliograph.base.file.CapacityExceededException if the steps exceed the memory budget
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if a shard is missing or has not closed all
   *     these steps: partial counts would look like lost traffic
   */
  public Collection<SeenStep> read(
      long startUnixSeconds,
      long endUnixSeconds,
      Filter seriesFilter,
      Filter resources,
      SearchBudget budget) {
    Call call = new Call(TenantScope.all(tenant), budget);
    Map<Long, SeenStep> steps =
        read(call, startUnixSeconds, endUnixSeconds, Filter.and(ALL, seriesFilter), true);
    points +=
        new StoredUsages(start -> steps.computeIfAbsent(start, SeenStep::new), naming)
            .read(metrics, call, startUnixSeconds, endUnixSeconds, resources);
    return steps.values();
  }

  /**
   * As {@link #read}, for a chart: reads only operations, includes steps that are still open, and
   * reports missing shards through {@code call}.
   */
  public Collection<SeenStep> readAvailable(
      Call call, long startUnixSeconds, long endUnixSeconds, Filter seriesFilter) {
    return read(call, startUnixSeconds, endUnixSeconds, Filter.and(OPERATIONS, seriesFilter), false)
        .values();
  }

  private Map<Long, SeenStep> read(
      Call call,
      long startUnixSeconds,
      long endUnixSeconds,
      Filter filter,
      boolean needsClosedSteps) {
    Map<Long, SeenStep> steps = new TreeMap<>();
    points = 0;
    TimeRange range =
        new TimeRange(startUnixSeconds * NANOS_PER_SECOND, endUnixSeconds * NANOS_PER_SECOND);
    for (long start :
        metrics.scanSteps(
            call, filter, range, needsClosedSteps, scan -> read(scan, filter, steps))) {
      steps.computeIfAbsent(start / NANOS_PER_SECOND, SeenStep::new).markIncomplete();
    }
    return steps;
  }

  private void read(SeriesScan scan, Filter filter, Map<Long, SeenStep> steps) {
    try (SeriesScan.Reader reader = scan.reader()) {
      for (SelectedSeries series : scan.select(filter)) {
        SeriesMeaning meaning = meaning(series);
        if (!(meaning instanceof SeriesMeaning.Nothing)) {
          points(reader, series).ifPresent(values -> add(meaning, values, steps));
        }
      }
    }
  }

  /** All points of a series in time order; empty if it has none. */
  static Optional<SeriesPoints> points(SeriesScan.Reader reader, SelectedSeries series) {
    List<SeriesPoints> pieces = new ArrayList<>();
    reader.read(series, pieces::add);
    return pieces.stream().findFirst().map(first -> SeriesPoints.join(first.shape(), pieces));
  }

  private SeriesMeaning meaning(SelectedSeries series) {
    if (meaningBytes >= CACHE_BYTES_MAX) {
      forgetMeanings();
    }
    return meanings.computeIfAbsent(
        series.id(),
        _ -> {
          meaningBytes += MEANING_BYTES + series.parts().attributes().length;
          return SeriesMeaning.of(series, naming);
        });
  }

  private void forgetMeanings() {
    meanings = new HashMap<>();
    meaningBytes = 0;
  }

  private void add(SeriesMeaning meaning, SeriesPoints values, Map<Long, SeenStep> steps) {
    points += values.size();
    for (int i = 0; i < values.size(); i++) {
      long start = values.timeUnixNanos(i) / NANOS_PER_SECOND - Step.SECONDS;
      if (start % Step.SECONDS == 0) {
        steps.computeIfAbsent(start, SeenStep::new).add(meaning, values, i);
      }
    }
  }

  /**
   * Empties the cache if it exceeds both the tenant's part of the limit and the size of its
   * baselines. All tenants' caches together are then bounded like the baselines.
   */
  public void trim(int tenants, long baselineBytes) {
    if (meaningBytes > Math.max(CACHE_BYTES_MAX / tenants, baselineBytes)) {
      forgetMeanings();
    }
  }

  /** The number of points in the last read. */
  public long points() {
    return points;
  }
}
