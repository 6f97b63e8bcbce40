package io.heliograph.analysis.kubernetes;

import io.heliograph.api.v1.KubernetesCondition.Kind;
import io.heliograph.api.v1.Pod;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.syntax.Literals;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Converts the status of pods to API messages. */
public final class PodMessages {
  private PodMessages() {}

  public static Pod.Builder pod(PodStatus status, long time) {
    ObjectKey key = status.key();
    Pod.Builder pod =
        Pod.newBuilder()
            .setName(key.name())
            .setNamespace(key.namespace())
            .setCluster(key.cluster())
            .setNode(status.node())
            .setCondition(status.condition(time).toMessage());
    List<ContainerStatus> containers = status.containers(time);
    containers.stream()
        .mapToDouble(one -> one.of(StatusField.RESTARTS).value(time))
        .filter(count -> count >= 0)
        .reduce(Double::sum)
        .ifPresent(sum -> pod.setRestartCount((int) sum));
    Optional.of(status.limit(StatusField.CPU_LIMIT, time))
        .filter(Double::isFinite)
        .ifPresent(pod::setCpuLimitCores);
    Optional.of(status.limit(StatusField.MEMORY_LIMIT, time))
        .filter(Double::isFinite)
        .ifPresent(pod::setMemoryLimitBytes);
    containers.stream()
        .filter(one ->
            !one.restarts().isEmpty()
                || status.phase(time).equals("Failed")
                || one.fault().filter(Condition::isCrash).isPresent())
        .min(Comparator.comparing(ContainerStatus::isReady))
        .ifPresent(crashed -> addCrashLog(pod, crashed, time));
    return pod;
  }

  /** A container that runs again has newer lines, which the range and the restart count exclude. */
  private static void addCrashLog(Pod.Builder pod, ContainerStatus container, long time) {
    String query =
        "k8s.pod.name:%s k8s.namespace.name:%s (k8s.container.name:%s OR -k8s.container.name:*)"
            .formatted(
                Literals.quoted(pod.getName()),
                Literals.quoted(pod.getNamespace()),
                Literals.quoted(container.name()));
    long end = time;
    if (container.isReady() && !container.restarts().isEmpty()) {
      query +=
          " -k8s.container.restart_count:" + (long) container.of(StatusField.RESTARTS).value(time);
      end = container.restarts().getLast();
      if (pod.getCondition().getKind() == Kind.KIND_READY) {
        pod.getConditionBuilder()
            .setReason(
                (container.wasOomKilled() ? "OOM-killed " : "restarted ")
                    + HumanUnits.age(time - end)
                    + " ago");
      }
    }
    pod.setCrashLogQuery(query)
        .getCrashLogRangeBuilder()
        .setStartUnixNano(ClusterReader.before(end).startUnixNanos())
        .setEndUnixNano(end);
  }

  /** Says what is unknown about some pods, and what to enable. */
  public static List<String> setupHints(List<PodStatus> pods, boolean lacksEvents, long time) {
    List<String> hints = new ArrayList<>();
    if (pods.stream().allMatch(pod -> pod.condition(time).kind() == Kind.KIND_UNSPECIFIED)) {
      hints.add(
          "The conditions are unknown without cluster metrics: enable the Collector's k8s_cluster receiver (the Helm preset clusterMetrics), or send those of kube-state-metrics.");
    }
    if (pods.stream()
        .flatMap(pod -> pod.containers(time).stream())
        .anyMatch(one -> !one.restarts().isEmpty() && one.of(StatusField.LAST_REASON).isEmpty())) {
      hints.add(
          "The reasons for restarts are unknown: in the k8s_cluster receiver, enable the metric k8s.container.status.reason and the resource attribute k8s.container.status.last_terminated_reason.");
    }
    if (pods.stream().anyMatch(pod -> Throttling.isInDoubt(pod, time))) {
      hints.add(
          "A pod's CPU usage includes any native sidecars, but its limit does not: add container to the metric_groups of the kubelet_stats receiver.");
    }
    if (lacksEvents
        && pods.stream().anyMatch(pod -> !pod.hasEnded(time) && pod.condition(time).isAbnormal())) {
      hints.add(
          "No events were found: enable the Collector's k8s_objects receiver (the Helm preset kubernetesEvents).");
    }
    return hints;
  }
}
