package io.heliograph.alertingruntime.detection.step;

import io.heliograph.detection.DurationCounts;
import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The values of the span metrics in one step. The order of all collections is independent of the
 * store, because the same steps must always give the same scores. Confined to one thread.
 */
public final class SeenStep {

  private static final Comparator<Step.Call> CALLS =
      Comparator.comparing(Step.Call::caller)
          .thenComparing(Step.Call::callee)
          .thenComparing(Step.Call::peer)
          .thenComparing(Step.Call::environment);

  private static final Comparator<Step.Deploy> VERSIONS =
      Comparator.comparing(Step.Deploy::service)
          .thenComparing(Step.Deploy::version)
          .thenComparing(Step.Deploy::environment);

  private final long unixSeconds;
  private final Map<Operation, Step.Counts> counts = new HashMap<>();
  private final SortedMap<Operation, Use> uses = new TreeMap<>();
  private final SortedSet<Step.Call> calls = new TreeSet<>(CALLS);
  private final SortedSet<Step.Deploy> versions = new TreeSet<>(VERSIONS);
  private final Map<Operation, Step.Placement> placements = new HashMap<>();
  private final Map<Operation, Step.Counts> batched = new HashMap<>();
  private final Map<Operation, Sampling> samplings = new HashMap<>();
  private final Set<Operation> entries = new HashSet<>();
  private boolean isIncomplete;

  /** The counts are sorted once, since several series add to each. Null after a change. */
  private @Nullable List<Step.Counts> sorted;

  /** The sums of a resource's points. */
  private record Use(double used, double limit) {}

  /** Creates a step in which nothing was received. */
  public SeenStep(long unixSeconds) {
    this.unixSeconds = unixSeconds;
  }

  void add(SeriesMeaning meaning, SeriesPoints points, int point) {
    switch (meaning) {
      case SeriesMeaning.Calls(Operation operation, boolean areErrors) -> {
        long spans = Math.round(points.value(point));
        add(new Step.Counts(operation, spans, areErrors ? spans : 0, 0));
      }
      case SeriesMeaning.Entries(SeriesMeaning.Calls spans) -> {
        entries.add(spans.operation());
        add(spans, points, point);
      }
      case SeriesMeaning.Batched(Operation operation, boolean areErrors) -> {
        long messages = Math.max(0, Math.round(points.value(point)));
        batched.merge(
            operation,
            new Step.Counts(operation, messages, areErrors ? messages : 0, 0),
            Step.Counts::plus);
        sorted = null;
      }
      case SeriesMeaning.LogDurations(Operation operation) ->
          add(new Step.Counts(operation, 0, 0, points.value(point)));
      case SeriesMeaning.Sampled(Operation operation, boolean areChances) -> {
        double sum = Double.isFinite(points.value(point)) ? points.value(point) : 0;
        samplings.merge(
            operation, areChances ? new Sampling(0, sum) : new Sampling(sum, 0), Sampling::plus);
        sorted = null;
      }
      case SeriesMeaning.Histogram(Operation operation) -> {
        if (points.scale(point) == 0) {
          DurationCounts durations =
              DurationCounts.of(points.positiveOffset(point), points.positiveCounts(point));
          add(new Step.Counts(operation, 0, 0, 0, durations));
        }
      }
      case SeriesMeaning.LogMicros(Operation operation, boolean areErrors) -> {
        long spans = points.count(point);
        add(Step.Counts.ofLogMicros(operation, spans, areErrors ? spans : 0, points.sum(point)));
      }
      case SeriesMeaning.Requests(Step.Placement pod, boolean areErrors) -> {
        add(new SeriesMeaning.LogMicros(pod.instance(), areErrors), points, point);
        placements.merge(pod.instance(), pod, BinaryOperator.maxBy(Step.Placement.ORDER));
      }
      case SeriesMeaning.Version(Step.Deploy running) -> versions.add(running);
      case SeriesMeaning.Edge(Step.Call call) -> calls.add(call);
      case SeriesMeaning.Nothing nothing -> {}
    }
  }

  /** Exporters can send series with the same names, so values are checked. */
  private void add(Step.Counts added) {
    if (added.spans() >= 0 && Double.isFinite(added.sumLogMillis())) {
      counts.merge(added.operation(), added, Step.Counts::plus);
      sorted = null;
    }
  }

  void addUsage(Operation resource, double used, double limit) {
    uses.merge(
        resource,
        new Use(used, limit),
        (one, other) -> new Use(one.used + other.used, one.limit + other.limit));
  }

  /** Whether an operation had spans whose role shows that they are requests. */
  public boolean hasEntries(Operation operation) {
    return entries.contains(operation);
  }

  void markIncomplete() {
    isIncomplete = true;
  }

  /** Whether the store may have lost data of this step. */
  public boolean isIncomplete() {
    return isIncomplete;
  }

  public long unixSeconds() {
    return unixSeconds;
  }

  /** The counts of all roles, in the order of their operations. */
  public Collection<Step.Counts> counts() {
    if (sorted == null) {
      List<Step.Counts> all =
          counts.values().stream()
              .map(this::perBatch)
              .sorted(Comparator.comparing(Step.Counts::operation))
              .toList();
      sorted = samplings.isEmpty() ? all : withWeights(all);
    }
    return sorted;
  }

  /**
   * Calls and instances have no sampling sums. They get the weight for the mean sampling
   * probability of their service's spans.
   */
  private List<Step.Counts> withWeights(List<Step.Counts> all) {
    Map<Operation, Double> spans = new HashMap<>();
    Map<Operation, Double> probabilities = new HashMap<>();
    for (Step.Counts one : all) {
      if (one.operation().role() == Operation.Role.SPANS) {
        double weight = weight(one);
        spans.merge(service(one), one.spans() / weight, Double::sum);
        probabilities.merge(service(one), one.spans() / weight / weight, Double::sum);
      }
    }
    return all.stream()
        .map(one -> {
          double probability = probabilities.getOrDefault(service(one), 0.0);
          return one.withWeight(
              one.operation().role() == Operation.Role.SPANS || probability == 0
                  ? weight(one)
                  : spans.getOrDefault(service(one), 0.0) / probability);
        })
        .toList();
  }

  private double weight(Step.Counts one) {
    return samplings.getOrDefault(one.operation(), Sampling.NONE).weight(one.spans());
  }

  private static Operation service(Step.Counts one) {
    return new Operation(one.operation().service(), "", "", one.operation().environment());
  }

  private Step.Counts perBatch(Step.Counts all) {
    Step.Counts messages = batched.get(all.operation());
    return messages == null ? all : all.perBatch(messages);
  }

  /** The resources whose use and limit were both measured. */
  List<Step.Usage> usages() {
    return uses.entrySet().stream()
        .filter(use -> use.getValue().used > 0 && use.getValue().limit > 0)
        .map(use -> new Step.Usage(use.getKey(), use.getValue().used / use.getValue().limit))
        .toList();
  }

  List<Step.Placement> placements() {
    return counts().stream()
        .map(one -> placements.get(one.operation()))
        .filter(Objects::nonNull)
        .toList();
  }

  SortedSet<Step.Call> calls() {
    return calls;
  }

  /** The versions that were running. */
  SortedSet<Step.Deploy> versions() {
    return versions;
  }
}
