package io.heliograph.analysis.state;

import com.google.common.collect.Multimaps;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.query.trace.red.RedMessages;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.catalogue.OperationSeries.Step;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds the callers whose calls to failing services and dependencies fail. Each state has its own
 * window, so the calls are read by step, once for all states. Confined to the call's thread.
 */
final class FailingCallers {

  private final Reading reading;
  private final Map<GraphNode, LatestWork> failing = new HashMap<>();

  FailingCallers(Reading reading) {
    this.reading = reading;
  }

  /**
   * @param history the work that makes the node failing
   */
  void add(GraphNode node, LatestWork history) {
    failing.put(node, history);
  }

  /** Returns the states with the callers of the added nodes. */
  List<SubjectState> complete(List<SubjectState> states) {
    if (failing.isEmpty()) {
      return states;
    }
    var byCallee = Multimaps.index(read().entrySet(), one -> RedMessages.name(one.getKey().to()));
    List<SubjectState> completed = new ArrayList<>();
    for (SubjectState state : states) {
      SubjectState.Builder builder = state.toBuilder();
      byCallee
          .get(state.getNode().toBuilder().clearSpanCondition().build())
          .forEach(one ->
              builder
                  .addFailingCallersBuilder()
                  .setNode(RedMessages.node(one.getKey().from()))
                  .setErrorRatio(one.getValue()));
      completed.add(builder.build());
    }
    return completed;
  }

  /** The error ratios of the failing edges, the most frequent edge first. */
  private Map<ServiceCall, Double> read() {
    Steps recent = reading.timeline.recent;
    long first = failing.values().stream().mapToLong(one -> one.start()).min().orElseThrow();
    TimeRange range =
        new TimeRange(Math.max(first, recent.range().startUnixNanos()), reading.timeline.end);
    List<Dependency> edges =
        reading.graph(range).stream()
            .filter(edge -> failing.containsKey(edge.to()) && edge.red().errorCount() > 0)
            .map(edge -> new Dependency(edge.to(), edge.red(), List.of(edge), List.of()))
            .toList();
    Map<ServiceCall, Double> ratios = new LinkedHashMap<>();
    if (edges.isEmpty()) {
      return ratios;
    }
    Steps steps = new Steps(range, recent.stepNanos());
    List<List<Step>> series =
        reading.entries(reading.stored.catalogue().dependencySeries(edges, steps), steps);
    for (int i = 0; i < edges.size(); i++) {
      LatestWork history = Objects.requireNonNull(failing.get(edges.get(i).node()));
      Share errors = errorsSince(history.start(), series.get(i));
      if (history.isFailing(errors)) {
        ratios.put(edges.get(i).callers().getFirst(), errors.ratio());
      }
    }
    return ratios;
  }

  private static Share errorsSince(long start, List<Step> steps) {
    Red sum = new Red(_ -> {});
    steps.stream()
        .filter(one -> one.startUnixNanos() >= start)
        .forEach(one -> sum.include(one.red()));
    return Requests.errorsOf(sum);
  }
}
