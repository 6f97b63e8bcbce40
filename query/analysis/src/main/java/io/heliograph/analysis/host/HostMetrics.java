package io.heliograph.analysis.host;

import io.heliograph.api.v1.HostSeries;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.Call;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the metrics of hosts for one call. Confined to the call's thread. */
final class HostMetrics {

  private final AlertQueries queries;
  private final Call call;
  private final String environment;
  private final Collection<String> warnings;

  /**
   * @param environment empty for all
   * @param warnings receives the reasons why a result is incomplete
   */
  HostMetrics(AlertQueries queries, Call call, String environment, Collection<String> warnings) {
    this.queries = queries;
    this.call = call;
    this.environment = environment;
    this.warnings = warnings;
  }

  /** Lists the hosts and pods that have data points in a range. It reads one series of each. */
  HostInventory inventory(long startUnixMillis, long endUnixMillis) {
    Duration range =
        Duration.ofMillis(
            Math.max(endUnixMillis - startUnixMillis, HostPromql.LOOKBACK.toMillis()));
    HostInventory inventory = new HostInventory();
    for (HostSource source : HostSource.values()) {
      String query =
          source.lastSeen(source.promql(environment, Labels.EMPTY, Duration.ZERO), range);
      for (ValueSeries seen : evaluate(query, EvaluationSteps.at(endUnixMillis))) {
        inventory.addMetrics(source, seen.labels(), Math.round(seen.values()[0] * 1e3));
      }
    }
    return inventory;
  }

  /** Adds the usage at one time to each entry, with one query per source and measure. */
  void addUsage(Collection<HostEntry> entries, long unixMillis) {
    for (HostSource source : HostSource.values()) {
      Map<Labels, HostEntry> byIdentity = new HashMap<>();
      for (HostEntry entry : entries) {
        entry.targets().stream()
            .filter(target -> target.source() == source)
            .forEach(target -> byIdentity.put(target.identity(), entry));
      }
      if (!byIdentity.isEmpty()) {
        addUsage(source, byIdentity, unixMillis);
      }
    }
  }

  private void addUsage(HostSource source, Map<Labels, HostEntry> byIdentity, long unixMillis) {
    Labels selection =
        byIdentity.size() == 1 ? byIdentity.keySet().iterator().next() : Labels.EMPTY;
    source
        .queries(source.promql(environment, selection, Duration.ZERO))
        .forEach((measure, query) -> {
          for (ValueSeries value : evaluate(query, EvaluationSteps.at(unixMillis))) {
            HostEntry entry = byIdentity.get(value.labels());
            if (entry != null) {
              entry.addUsage(measure, value.values()[0]);
            }
          }
        });
  }

  /** The measures of one host over time, each from the first target that has it. */
  Collection<HostSeries> series(HostEntry entry, EvaluationSteps steps) {
    Map<HostMeasure, HostSeries> found = new EnumMap<>(HostMeasure.class);
    for (HostEntry.Target target : entry.targets()) {
      HostSource source = target.source();
      source
          .queries(
              source.promql(environment, target.identity(), Duration.ofMillis(steps.interval())))
          .forEach((measure, query) -> {
            if (!found.containsKey(measure)) {
              evaluate(query, steps).stream()
                  .filter(series -> Arrays.stream(series.values()).anyMatch(Double::isFinite))
                  .findFirst()
                  .ifPresent(series -> found.put(measure, message(measure, query, series, steps)));
            }
          });
    }
    return found.values();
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

  /** Sorted by labels, so that the result does not depend on the shards. */
  private List<ValueSeries> evaluate(String query, EvaluationSteps steps) {
    return queries.promql(call, query, steps, warnings).stream()
        .filter(series -> series.values().length > 0)
        .sorted(Comparator.comparing(ValueSeries::labels))
        .toList();
  }
}
