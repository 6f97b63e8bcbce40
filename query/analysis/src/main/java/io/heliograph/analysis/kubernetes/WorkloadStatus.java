package io.heliograph.analysis.kubernetes;

import io.heliograph.api.v1.KubernetesCondition.Kind;
import io.heliograph.api.v1.Rollout;
import io.heliograph.api.v1.Workload;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides the condition of a workload, and whether it is a lasting fault. Immutable.
 *
 * <p>Healthy workloads lack pods all the time. A rolling update of 40 pods can have one unavailable
 * for an hour, but it is another pod each minute. And an abnormal pod need not be missed: one on a
 * lost node stays there after its replacement is ready. So a fault needs both: a shortage that
 * lasts, and one pod that is abnormal for as long.
 */
public final class WorkloadStatus {
  private static final long LASTING_NANOS = Duration.ofMinutes(5).toNanos();

  /** A pod with an abnormal condition. */
  record Affected(PodStatus pod, Condition condition) {}

  final Replicas replicas;
  private final ObjectKey key;
  private final List<PodStatus> pods;

  /**
   * @param key without a kind for pods whose controller is unknown, such as those of a Job
   */
  WorkloadStatus(ObjectKey key, List<ObjectStatus> controllers, List<PodStatus> pods) {
    this.key = key;
    this.replicas = new Replicas(key.kind(), controllers);
    this.pods = pods;
  }

  public ObjectKey key() {
    return key;
  }

  /** That of its metrics; empty if they have none. */
  public String environment() {
    return replicas.controllers().stream()
        .map(one -> one.of(StatusField.ENVIRONMENT).text(Long.MAX_VALUE))
        .findFirst()
        .orElse("");
  }

  /** Whether a pod of this name is or was one of its own. */
  public boolean owns(String pod) {
    return PodNames.isOwner(key, pod)
        || replicas.controllers().stream().anyMatch(one -> PodNames.isOwner(one.key, pod));
  }

  public List<PodStatus> pods(long time) {
    return pods.stream().filter(pod -> pod.status.exists(time)).toList();
  }

  /** The rollouts that began in a range, without their service. */
  public List<Rollout> rollouts(TimeRange range) {
    return replicas
        .rollouts(range.lastUnixNanos())
        .filter(one -> one.start() >= range.startUnixNanos())
        .map(one ->
            Rollout.newBuilder()
                .setWorkload(key.name())
                .setReplicaSet(one.replicaSet().name())
                .setTimeUnixNano(one.start())
                .build())
        .toList();
  }

  List<PodStatus> livePods(long time) {
    return pods(time).stream().filter(pod -> !pod.hasEnded(time)).toList();
  }

  /** The abnormal pods that it misses, the most specific condition first. */
  List<Affected> affected(long time) {
    boolean mayMiss = replicas.missing(time) > 0 || !replicas.areKnown(time);
    return abnormal(livePods(time), time)
        .filter(one -> (mayMiss || one.condition.isCrash()) && !isExcused(one))
        .toList();
  }

  static Stream<Affected> abnormal(List<PodStatus> pods, long time) {
    return pods.stream()
        .map(pod -> new Affected(pod, pod.condition(time)))
        .filter(one -> one.condition.isAbnormal())
        .sorted(
            Comparator.comparing((Affected one) -> one.condition.kind())
                .thenComparingLong(one -> one.condition.since()));
  }

  /** A drained node keeps the pods of DaemonSets while it is switched off. */
  private boolean isExcused(Affected one) {
    return key.kind().equals(ObjectKey.DAEMON_SET)
        && one.condition.kind() == Kind.KIND_NODE_NOT_READY;
  }

  /** A container in a crash loop can be ready at times, so it needs no shortage. */
  private long since(Affected one, long time) {
    return one.condition.isCrash() || !replicas.areKnown(time)
        ? one.condition.since()
        : Math.max(one.condition.since(), replicas.shortSince(time));
  }

  Condition condition(long time) {
    List<Affected> affected = affected(time);
    if (!affected.isEmpty()) {
      long since = affected.stream().mapToLong(one -> since(one, time)).min().orElseThrow();
      return new Condition(
          affected.getFirst().condition.kind(), WorkloadText.of(this, affected, time), since);
    }
    if (replicas.missing(time) <= abnormal(livePods(time), time).filter(this::isExcused).count()) {
      return Condition.READY;
    }
    // No pod shows it if a quota forbids new pods.
    long progress =
        livePods(time).stream()
            .mapToLong(pod -> pod.status.first)
            .reduce(replicas.lastProgress(time), Math::max);
    boolean isStalled =
        time - Math.max(progress, replicas.shortSince(time)) >= PodStatus.START_NANOS_MAX;
    String text = WorkloadText.ofShortage(replicas, isStalled, time);
    return isStalled
        ? new Condition(Kind.KIND_NOT_READY, text, replicas.shortSince(time))
        : Condition.normal(Kind.KIND_STARTING, text);
  }

  /** Empty if it has no counts of replicas. */
  public Optional<Workload> toMessage(long time) {
    return reporter(time)
        .map(
            one -> message(one.ifStale(time).orElseGet(() -> condition(one.reported(time))), time));
  }

  /** The workload, if it has a lasting fault. That does not end because the metrics stop. */
  Optional<Workload> fault(long time) {
    return reporter(time)
        .filter(one -> hasLastingFault(one.reported(time)))
        .map(one -> {
          Condition last = condition(one.reported(time));
          String note = one.ifStale(time).map(stale -> "; " + stale.detail()).orElse("");
          return message(
              new Condition(last.kind(), last.detail() + note, last.since()), one.reported(time));
        });
  }

  private Optional<ObjectStatus> reporter(long time) {
    return replicas.controllers().stream().findFirst().filter(_ -> replicas.areKnown(time));
  }

  private boolean hasLastingFault(long time) {
    List<Affected> affected = affected(time);
    return affected.isEmpty()
        ? condition(time).isAbnormal()
        : affected.stream().anyMatch(one -> hasLasted(one, time));
  }

  private boolean hasLasted(Affected one, long time) {
    // An additional pod may wait for the cluster autoscaler to add a node.
    boolean mayWait =
        one.condition.kind() == Kind.KIND_UNSCHEDULABLE && !replicas.hasLostPods(time);
    return time - since(one, time) >= (mayWait ? PodStatus.START_NANOS_MAX : LASTING_NANOS);
  }

  /** The node that is not ready, if its pods are on exactly one; otherwise empty. */
  String lostNode(long time) {
    List<String> nodes =
        affected(time).stream()
            .filter(one -> one.condition.kind() == Kind.KIND_NODE_NOT_READY)
            .map(one -> one.pod.node())
            .distinct()
            .toList();
    return nodes.size() == 1 ? nodes.getFirst() : "";
  }

  private Workload message(Condition condition, long time) {
    ObjectStatus worst = replicas.leastAvailable(time);
    return Workload.newBuilder()
        .setName(key.name())
        .setKind(key.kind())
        .setNamespace(key.namespace())
        .setCluster(key.cluster())
        .setDesiredCount(replicas.desired(time))
        .setAvailableCount(replicas.available(time))
        .setCondition(condition.toMessage())
        .setRolloutUnixNano(replicas.rollout(time).map(Replicas.Rollout::start).orElse(0L))
        .setLostNode(lostNode(time))
        .setAvailability(Replicas.availability(worst, time))
        .setAvailabilityQuery(
            StatusMetric.promql(worst.key, StatusField.AVAILABLE)
                + " / "
                + StatusMetric.promql(worst.key, StatusField.DESIRED))
        .build();
  }
}
