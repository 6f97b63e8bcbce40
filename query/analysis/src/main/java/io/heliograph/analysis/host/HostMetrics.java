package io.heliograph.analysis.host;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.heliograph.api.v1.HostSeries;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.Call;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the metrics of hosts for one call. A query runs only when a host needs its result, and then
 * once for all hosts. Confined to the call's thread.
 */
final class HostMetrics {

  private static final List<HostMeasure> TRENDED =
      List.of(
          HostMeasure.CPU_UTILIZATION,
          HostMeasure.CPU_CORES,
          HostMeasure.MEMORY_UTILIZATION,
          HostMeasure.MEMORY_BYTES);

  private final AlertQueries queries;
  private final Call call;
  private final String environment;
  private final Collection<Warning> warnings;

  /**
   * @param environment empty for all
   * @param warnings receives the reasons why a result is incomplete
   */
  HostMetrics(AlertQueries queries, Call call, String environment, Collection<Warning> warnings) {
    this.queries = queries;
    this.call = call;
    this.environment = environment;
    this.warnings = warnings;
  }

  /** Finds the hosts and pods that have data points in a range. */
  SeenTargets seen(long startUnixMillis, long endUnixMillis) {
    Duration range =
        Duration.ofMillis(
            Math.max(endUnixMillis - startUnixMillis, HostPromql.LOOKBACK.toMillis()));
    return new SeenTargets(environment, range, query -> times(query, endUnixMillis));
  }

  /** The results of a query for Unix seconds, in Unix milliseconds. */
  private Map<Labels, Long> times(String query, long unixMillis) {
    Map<Labels, Long> times = new LinkedHashMap<>();
    for (ValueSeries seen : evaluate(query, EvaluationSteps.at(unixMillis))) {
      times.put(seen.labels(), Math.round(seen.values()[0] * 1e3));
    }
    return times;
  }

  /** Adds the usage at one time to each entry. Each measure comes from one reporter. */
  void addUsage(Collection<HostEntry> entries, long unixMillis) {
    Map<HostSource, SourceUsage> sources = sources(entries, EvaluationSteps.at(unixMillis));
    for (HostEntry entry : entries) {
      for (HostMeasure measure : HostMeasure.values()) {
        entry.targets(measure).stream()
            .flatMap(
                target -> requireNonNull(sources.get(target.source())).of(target, measure).stream())
            .findFirst()
            .ifPresent(usage -> entry.setUsage(measure, usage));
      }
    }
  }

  /** Adds the CPU and memory usage over time to entries, with the queries of their usage. */
  void addTrends(Collection<HostEntry> entries, EvaluationSteps steps) {
    Map<HostSource, SourceUsage> sources = sources(entries, steps);
    for (HostEntry entry : entries) {
      for (HostMeasure measure : TRENDED) {
        entry
            .usageOf(measure)
            .map(
                usage -> requireNonNull(sources.get(usage.target().source())).trend(usage, measure))
            .ifPresent(entry::addTrend);
      }
    }
  }

  private Map<HostSource, SourceUsage> sources(
      Collection<HostEntry> entries, EvaluationSteps steps) {
    Map<HostSource, SourceUsage> sources = new HashMap<>();
    Multimaps.index(
            entries.stream().flatMap(entry -> entry.targets().stream()).iterator(),
            HostTarget::source)
        .asMap()
        .forEach((source, targets) -> sources.put(source, new SourceUsage(source, targets, steps)));
    return sources;
  }

  /** The usage of some targets of one source. */
  private final class SourceUsage {
    private final HostSource source;
    private final EvaluationSteps steps;
    private final ListMultimap<HostMeasure, MeasureQuery> byMeasure;
    private final Map<String, ListMultimap<Labels, ValueSeries>> results = new HashMap<>();

    SourceUsage(HostSource source, Collection<HostTarget> targets, EvaluationSteps steps) {
      this.source = source;
      this.steps = steps;
      this.byMeasure = source.queries(source.promql(environment, targets, Duration.ZERO));
    }

    /** The usage at the first step. */
    Optional<HostUsage> of(HostTarget target, HostMeasure measure) {
      List<MeasureQuery> all = byMeasure.get(measure);
      Function<String, List<ValueSeries>> ofTarget = query -> at(query, target, steps.start());
      Optional<HostUsage> usage = Optional.empty();
      for (int i = 0; i < all.size() && usage.isEmpty(); i++) {
        usage = HostUsage.of(target, i, all.get(i), ofTarget);
      }
      return usage;
    }

    HostSeries trend(HostUsage usage, HostMeasure measure) {
      MeasureQuery query = byMeasure.get(measure).get(usage.queryIndex());
      HostSeries.Builder trend = HostSeries.newBuilder().setMeasure(measure.key());
      for (int step = 0; step < steps.count(); step++) {
        long unixMillis = steps.start() + step * steps.interval();
        trend.addValues(
            HostUsage.of(
                    usage.target(),
                    usage.queryIndex(),
                    query,
                    text -> at(text, usage.target(), unixMillis))
                .map(HostUsage::value)
                .orElse(Double.NaN));
      }
      return trend.build();
    }

    /** A target's finite results at one step, like those of an instant query. */
    private List<ValueSeries> at(String query, HostTarget target, long unixMillis) {
      List<ValueSeries> found = new ArrayList<>();
      for (ValueSeries part : results.computeIfAbsent(query, this::read).get(target.identity())) {
        int index = Arrays.binarySearch(part.unixMillis(), unixMillis);
        if (index >= 0 && Double.isFinite(part.values()[index])) {
          found.add(
              new ValueSeries(
                  part.labels(), new long[] {unixMillis}, new double[] {part.values()[index]}));
        }
      }
      return found;
    }

    private ListMultimap<Labels, ValueSeries> read(String query) {
      return Multimaps.index(evaluate(query, steps), part -> source.identity(part.labels()));
    }
  }

  /** The measures of one host over time. */
  List<HostSeries> series(HostEntry entry, EvaluationSteps steps) {
    return Stream.of(HostMeasure.values())
        .flatMap(measure -> series(entry, measure, steps).stream())
        .toList();
  }

  /** Uses the query of the entry's value, or else the first that has a result in the range. */
  private Optional<HostSeries> series(HostEntry entry, HostMeasure measure, EvaluationSteps steps) {
    Optional<HostUsage> usage = entry.usageOf(measure);
    List<HostTarget> targets = entry.targets(measure);
    for (HostTarget target : usage.map(one -> List.of(one.target())).orElse(targets)) {
      // A pod has a target for each node that it ran on, the newest first.
      List<List<String>> texts =
          (entry.isPod() ? targets : List.of(target))
              .stream()
                  .filter(one -> one.source() == target.source())
                  .map(one -> chartQueries(one, measure, steps))
                  .toList();
      for (int index :
          usage
              .map(one -> IntStream.of(one.queryIndex()))
              .orElse(IntStream.range(0, texts.getFirst().size()))
              .toArray()) {
        String query = String.join(" or ", texts.stream().map(all -> all.get(index)).toList());
        List<ValueSeries> found = evaluate(query, steps);
        if (!found.isEmpty()) {
          return Optional.of(message(measure, query, found.getFirst(), steps));
        }
      }
    }
    return Optional.empty();
  }

  private List<String> chartQueries(HostTarget target, HostMeasure measure, EvaluationSteps steps) {
    HostSource source = target.source();
    HostPromql q = source.promql(environment, List.of(target), Duration.ofMillis(steps.interval()));
    return source.queries(q).get(measure).stream()
        .map(query -> query.ofHost(q, source.nameLabel()))
        .toList();
  }

  private static HostSeries message(
      HostMeasure measure, String query, ValueSeries series, EvaluationSteps steps) {
    double[] values = new double[steps.count()];
    Arrays.fill(values, Double.NaN);
    for (int i = 0; i < series.values().length; i++) {
      values[(int) ((series.unixMillis()[i] - steps.start()) / steps.interval())] =
          series.values()[i];
    }
    HostSeries.Builder message = HostSeries.newBuilder().setMeasure(measure.key()).setQuery(query);
    Arrays.stream(values).forEach(message::addValues);
    return message.build();
  }

  /** The series that have a finite value, sorted so that they do not depend on the shards. */
  private List<ValueSeries> evaluate(String query, EvaluationSteps steps) {
    return queries.promql(call, query, steps, warnings).stream()
        .filter(series -> Arrays.stream(series.values()).anyMatch(Double::isFinite))
        .sorted(Comparator.comparing(ValueSeries::labels))
        .toList();
  }
}
