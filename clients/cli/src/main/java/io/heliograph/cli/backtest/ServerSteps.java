package io.heliograph.cli.backtest;

import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.client.HeliographClient;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads steps from a server's span metrics, querying a few hours at a time. */
final class ServerSteps implements StepSource {

  private static final long NANOS = 1_000_000_000L;

  /** Three hours are 1,080 steps, so a response for a few hundred operations is a few megabytes. */
  private static final int PART_SECONDS = 3 * 3_600;

  private static final String VERSIONS =
      "sum by (service, service_version, deployment_environment_name) (increase(traces_spanmetrics_versions_total[10s]))";
  private static final String EDGES =
      "sum by (client, server, connection_type, deployment_environment_name) (increase(traces_service_graph_request_total[10800s]))";

  private final HeliographClient client;
  private final long fromUnixSeconds;
  private final long toUnixSeconds;
  private final Set<Map<String, String>> versions = new HashSet<>();

  /**
   * @param fromUnixSeconds the start time; both times must be multiples of ten seconds
   */
  ServerSteps(HeliographClient client, long fromUnixSeconds, long toUnixSeconds) {
    this.client = client;
    this.fromUnixSeconds = fromUnixSeconds;
    this.toUnixSeconds = toUnixSeconds;
  }

  /** Returns the start of the first three-hour range that contains a call, or 0 if none does. */
  @Override
  public long firstUnixSeconds() {
    String any = "count(increase(traces_spanmetrics_calls_total[" + PART_SECONDS + "s]))";
    QueryRequest request =
        QueryRequest.newBuilder()
            .setQuery(any)
            .setStartUnixNano((fromUnixSeconds + PART_SECONDS) * NANOS)
            .setEndUnixNano((toUnixSeconds + PART_SECONDS) * NANOS)
            .setStepNanos(PART_SECONDS * NANOS)
            .build();
    return client.metricService().query(request).getSeriesList().stream()
        .flatMap(series -> series.getTimesUnixNanoList().stream())
        .mapToLong(time -> time / NANOS - PART_SECONDS)
        .min()
        .orElse(0);
  }

  @Override
  public long lastUnixSeconds() {
    return toUnixSeconds - Step.SECONDS;
  }

  @Override
  public void forEach(Consumer<Step> consumer) {
    for (long from = fromUnixSeconds; from < toUnixSeconds; from += PART_SECONDS) {
      part(from, Math.min(from + PART_SECONDS, toUnixSeconds), consumer);
    }
  }

  private void part(long from, long to, Consumer<Step> consumer) {
    List<Step> steps = new ServerPart(query -> series(query, from, to)).read();
    if (steps.isEmpty()) {
      return;
    }
    List<Step.Call> calls = calls(to);
    Map<Long, List<Step.Deploy>> deploys = deploys(from, to);
    for (Step step : steps) {
      List<Step.Deploy> stepDeploys = deploys.getOrDefault(step.unixSeconds(), List.of());
      consumer.accept(
          new Step(
              step.unixSeconds(),
              step.counts(),
              calls,
              stepDeploys,
              step.usages(),
              false,
              step.placements(),
              step.sends()));
    }
  }

  private List<Step.Call> calls(long to) {
    QueryRequest request =
        QueryRequest.newBuilder().setQuery(EDGES).setStartUnixNano(to * NANOS).build();
    return client.metricService().query(request).getSeriesList().stream()
        .map(series -> Step.Call.ofLabels(series.getLabelsMap()))
        .toList();
  }

  /**
   * Treats each newly seen version as a deployment, except for versions at the start of the data.
   */
  private Map<Long, List<Step.Deploy>> deploys(long from, long to) {
    Map<Long, List<Step.Deploy>> deploys = new TreeMap<>();
    boolean isFirst = versions.isEmpty();
    for (QueriedSeries series : series(VERSIONS, from, to)) {
      Map<String, String> labels = Map.copyOf(series.getLabelsMap());
      if (versions.add(labels) && !isFirst && series.getTimesUnixNanoCount() > 0) {
        long start = series.getTimesUnixNano(0) / NANOS - Step.SECONDS;
        deploys
            .computeIfAbsent(start, time -> new ArrayList<>())
            .add(
                new Step.Deploy(
                    labels.getOrDefault("service", ""),
                    labels.getOrDefault("service_version", ""),
                    Operation.environmentOf(labels)));
      }
    }
    return deploys;
  }

  /** Evaluates a query at the end of each step. */
  private List<QueriedSeries> series(String query, long from, long to) {
    QueryRequest request =
        QueryRequest.newBuilder()
            .setQuery(query)
            .setStartUnixNano((from + Step.SECONDS) * NANOS)
            .setEndUnixNano(to * NANOS)
            .setStepNanos(Step.SECONDS * NANOS)
            .build();
    return client.metricService().query(request).getSeriesList();
  }
}
