package io.heliograph.analysis.kubernetes;

import com.google.common.collect.Multimaps;
import io.heliograph.analysis.kubernetes.WorkloadStatus.Affected;
import io.heliograph.api.v1.KubernetesCondition;
import io.heliograph.base.file.HumanUnits;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the condition of a workload as a clause. It quotes no event, and names no pod or node. */
final class WorkloadText {
  private WorkloadText() {}

  /**
   * Such as "3 of 3 pods were OOM-killed (memory limit 512 MiB), 40 s after a rollout".
   *
   * @param affected at least one, the most specific condition first
   */
  static String of(WorkloadStatus workload, List<Affected> affected, long time) {
    List<PodStatus> live = workload.livePods(time);
    List<PodStatus> incoming =
        workload.replicas.incoming(time).stream()
            .flatMap(set -> live.stream().filter(pod -> PodNames.isOwner(set, pod.key().name())))
            .toList();
    if (affected.stream().map(Affected::pod).allMatch(incoming::contains)) {
      return "the rollout is stuck: " + counts(affected, incoming.size(), "new pod");
    }
    long since = affected.getFirst().condition().since();
    return counts(affected, Math.max(live.size(), workload.replicas.desired(time)), "pod")
        + evictions(workload, since, time)
        + rollout(workload.replicas, since, time);
  }

  static String counts(List<Affected> affected, int total, String noun) {
    return Multimaps.index(affected, one -> one.condition().kind()).asMap().values().stream()
        .map(same -> same.iterator().next().condition().ofPods(same.size(), total, noun))
        .collect(Collectors.joining(", and "));
  }

  /** A pod that had failed before its first sample may have been evicted days ago. */
  private static String evictions(WorkloadStatus workload, long since, long time) {
    long count =
        WorkloadStatus.abnormal(workload.pods(time), time)
            .filter(one -> one.condition().kind() == KubernetesCondition.Kind.KIND_EVICTED)
            .filter(one ->
                one.condition().since()
                    > Math.max(one.pod().status.first, since - PodStatus.START_NANOS_MAX))
            .count();
    return count == 0 ? "" : count == 1 ? ", after an eviction" : ", after " + count + " evictions";
  }

  private static String rollout(Replicas replicas, long since, long time) {
    return replicas
        .rollout(time)
        .map(rollout -> since - rollout.start())
        .filter(delay -> delay >= 0 && delay <= PodStatus.START_NANOS_MAX)
        .map(delay ->
            delay == 0 ? ", since a rollout" : ", " + HumanUnits.age(delay) + " after a rollout")
        .orElse("");
  }

  /** For a shortage without an abnormal pod. */
  static String ofShortage(Replicas replicas, boolean isStalled, long time) {
    String counts =
        "%d of %d pods are available".formatted(replicas.available(time), replicas.desired(time));
    return replicas.incoming(time).isEmpty()
        ? counts
        : (isStalled ? "the rollout is stuck, and " : "a rollout is in progress, and ") + counts;
  }
}
