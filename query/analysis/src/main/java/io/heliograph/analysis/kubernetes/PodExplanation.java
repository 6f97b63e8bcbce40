package io.heliograph.analysis.kubernetes;

import com.google.common.collect.Lists;
import io.heliograph.analysis.kubernetes.WorkloadStatus.Affected;
import io.heliograph.api.v1.KubernetesCondition;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What happened to a workload's pods in the range of a root-cause analysis.
 *
 * @param clause such as "2 of 3 pods are in a crash loop"
 * @param event the message of an affected pod's warning; empty if it has none
 * @param lostNode the node that is not ready, if that is the reason
 * @param affectsRequests false for a stuck rollout whose old pods still serve, and for a partial
 *     loss that is older than the baseline
 */
public record PodExplanation(
    String clause, String event, String lostNode, boolean affectsRequests) {
  /** The times in a range at which the pods are judged. */
  private static final int STEPS = 20;

  /** Throttling must exceed that of the baseline by this share. */
  private static final double THROTTLING_INCREASE_MIN = 0.2;

  /** The latest loss of pods in a range. One that affects requests has precedence. */
  public static Optional<PodExplanation> ofLoss(
      WorkloadStatus workload, TimeRange range, TimeRange baseline) {
    return Stream.concat(
            times(range).flatMap(time -> at(workload, time, baseline).stream()),
            ofEndedContainers(workload, range).stream())
        .min(Comparator.comparing(one -> !one.affectsRequests));
  }

  public PodExplanation decisive() {
    return new PodExplanation(clause, event, lostNode, true);
  }

  /** Newest first. */
  private static Stream<Long> times(TimeRange range) {
    long step = (range.endUnixNanos() - range.startUnixNanos()) / STEPS;
    return IntStream.range(0, STEPS).mapToObj(i -> range.endUnixNanos() - i * step);
  }

  private static Optional<PodExplanation> at(
      WorkloadStatus workload, long time, TimeRange baseline) {
    Replicas replicas = workload.replicas;
    if (replicas.controllers().stream().anyMatch(one -> one.ifStale(time).isPresent())) {
      return Optional.empty();
    }
    if (replicas
        .scaledToZero(time)
        .filter(since -> since > baseline.startUnixNanos())
        .isPresent()) {
      return Optional.of(new PodExplanation("it was scaled to 0 replicas", "", "", true));
    }
    Condition condition = workload.condition(time);
    boolean isDown = replicas.missing(time) > 0 && replicas.available(time) == 0;
    if (!condition.isAbnormal() && !isDown) {
      return Optional.empty();
    }
    List<Affected> affected = workload.affected(time);
    boolean hasLost =
        replicas.hasLostPods(time)
            || affected.stream()
                .anyMatch(one ->
                    one.pod().containers(time).stream()
                        .anyMatch(container -> container.lastReady() > 0));
    boolean isNew =
        condition.since() > baseline.startUnixNanos()
            || affected.stream()
                .anyMatch(one -> one.condition().since() > baseline.startUnixNanos());
    return Optional.of(
        new PodExplanation(
            condition.detail(),
            warning(
                affected.isEmpty() ? workload.pods(time) : Lists.transform(affected, Affected::pod),
                baseline.startUnixNanos()),
            workload.lostNode(time),
            isDown || (hasLost && isNew)));
  }

  /** A container can be killed and ready again between two samples. */
  private static Optional<PodExplanation> ofEndedContainers(
      WorkloadStatus workload, TimeRange range) {
    long end = range.endUnixNanos();
    List<Affected> ended = new ArrayList<>();
    for (PodStatus pod : workload.pods(end)) {
      Condition condition = pod.condition(end);
      boolean wasKilled =
          condition.kind() == KubernetesCondition.Kind.KIND_EVICTED
              || condition.kind() == KubernetesCondition.Kind.KIND_OOM_KILLED;
      pod.containers(end).stream()
          .filter(one ->
              one.wasOomKilled()
                  && one.lastReady() >= range.startUnixNanos()
                  && one.restarts().stream().anyMatch(range::contains))
          .findFirst()
          .map(one -> one.crash(end))
          .or(() ->
              Optional.of(condition)
                  .filter(one -> wasKilled && pod.hasEnded(end) && range.contains(one.since())))
          .ifPresent(one -> ended.add(new Affected(pod, one)));
    }
    int total = Math.max(ended.size(), workload.livePods(end).size());
    return ended.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new PodExplanation(
                WorkloadText.counts(ended, total, "pod"),
                warning(Lists.transform(ended, Affected::pod), range.startUnixNanos()),
                "",
                true));
  }

  private static String warning(List<PodStatus> pods, long since) {
    return pods.stream().flatMap(pod -> pod.warning(since).stream()).findFirst().orElse("");
  }

  /** Many healthy pods are always throttled, so only an increase explains a slowdown. */
  public static Optional<PodExplanation> ofThrottling(
      WorkloadStatus workload, TimeRange range, TimeRange baseline) {
    long before = baseline.endUnixNanos();
    double usual =
        workload.livePods(before).stream()
            .flatMap(pod -> Throttling.of(pod, before).stream())
            .mapToDouble(Throttling::ratio)
            .max()
            .orElse(0);
    for (long time : times(range).toList()) {
      List<PodStatus> pods = workload.livePods(time);
      List<Throttling> increased =
          pods.stream()
              .flatMap(pod -> Throttling.of(pod, time).stream())
              .filter(one -> one.isHigh() && one.ratio() >= usual + THROTTLING_INCREASE_MIN)
              .sorted(Comparator.comparingDouble(Throttling::ratio))
              .toList();
      if (!increased.isEmpty()) {
        Condition median = increased.get(increased.size() / 2).condition();
        return Optional.of(
            new PodExplanation(median.ofPods(increased.size(), pods.size(), "pod"), "", "", true));
      }
    }
    return Optional.empty();
  }
}
