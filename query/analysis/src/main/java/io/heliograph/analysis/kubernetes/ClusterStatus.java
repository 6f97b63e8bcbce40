package io.heliograph.analysis.kubernetes;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects that one read has found, in all clusters of a tenant. Immutable. */
public final class ClusterStatus {
  private final Map<ObjectKey, ObjectStatus> objects;
  private final Events events;

  private ClusterStatus(Map<ObjectKey, ObjectStatus> objects, Events events) {
    this.objects = objects;
    this.events = events;
  }

  static ClusterStatus of(List<StatusSeries> all) {
    String defaultCluster = defaultCluster(all);
    ListMultimap<ObjectKey, StatusSeries> byObject = ArrayListMultimap.create();
    Map<String, Long> newest = new HashMap<>();
    for (StatusSeries series : all) {
      ObjectKey key = series.object();
      String cluster = key.cluster().isEmpty() ? defaultCluster : key.cluster();
      byObject.put(new ObjectKey(key.kind(), cluster, key.namespace(), key.name()), series);
      newest.merge(cluster, series.field().isUsage() ? 0 : series.last(), Math::max);
    }
    Map<ObjectKey, ObjectStatus> objects = new TreeMap<>(ObjectKey.ORDER);
    byObject
        .asMap()
        .forEach((key, series) ->
            objects.put(
                key, new ObjectStatus(key, series, newest.getOrDefault(key.cluster(), 0L))));
    return new ClusterStatus(objects, Events.NONE);
  }

  /**
   * If both families report a cluster and only one names it, its nodes show that it is the same.
   */
  private static String defaultCluster(List<StatusSeries> all) {
    Set<ObjectKey> nodes =
        all.stream()
            .map(StatusSeries::object)
            .filter(key -> key.kind().equals(ObjectKey.NODE))
            .collect(Collectors.toSet());
    return nodes.stream()
        .filter(key -> nodes.contains(node("", key.name())))
        .map(ObjectKey::cluster)
        .max(Comparator.naturalOrder())
        .orElse("");
  }

  private static ObjectKey node(String cluster, String name) {
    return new ObjectKey(ObjectKey.NODE, cluster, "", name);
  }

  ClusterStatus with(Events others) {
    return new ClusterStatus(objects, others);
  }

  public Events events() {
    return events;
  }

  boolean isEmpty() {
    return objects.isEmpty();
  }

  private Stream<ObjectStatus> ofKind(String kind) {
    return objects.values().stream().filter(one -> one.key.kind().equals(kind));
  }

  public List<NodeStatus> nodes(long time) {
    return ofKind(ObjectKey.NODE).filter(one -> one.exists(time)).map(NodeStatus::new).toList();
  }

  public List<PodStatus> pods(long time) {
    return ofKind(ObjectKey.POD).filter(one -> one.exists(time)).map(this::pod).toList();
  }

  private PodStatus pod(ObjectStatus status) {
    return new PodStatus(
        status,
        name ->
            Optional.ofNullable(objects.get(node(status.key.cluster(), name))).map(NodeStatus::new),
        events.of(status));
  }

  private Stream<ObjectStatus> controllers() {
    return objects.values().stream().filter(one -> !one.of(StatusField.DESIRED).isEmpty());
  }

  /** Sorted by name. Each pod is in one of them. */
  public List<WorkloadStatus> workloads() {
    ListMultimap<ObjectKey, ObjectStatus> controllers =
        Multimaps.index(controllers().iterator(), one -> workloadOf(one.key));
    ListMultimap<String, ObjectKey> owners =
        Multimaps.index(
            controllers().map(one -> one.key).iterator(), one -> PodNames.prefix(one.name()));
    ListMultimap<ObjectKey, PodStatus> pods =
        Multimaps.index(
            ofKind(ObjectKey.POD).map(this::pod).iterator(), one -> workloadOf(one.key(), owners));
    return Sets.union(controllers.keySet(), pods.keySet()).stream()
        .sorted(ObjectKey.ORDER)
        .map(key -> new WorkloadStatus(key, controllers.get(key), pods.get(key)))
        .toList();
  }

  private ObjectKey workloadOf(ObjectKey pod, ListMultimap<String, ObjectKey> owners) {
    String name = pod.name();
    return Stream.of(PodNames.parent(name), name, PodNames.workload(name))
        .flatMap(owner -> owners.get(PodNames.prefix(owner)).stream())
        .filter(owner ->
            owner.sibling(ObjectKey.POD, name).equals(pod) && PodNames.isOwner(owner, name))
        .findFirst()
        .map(this::workloadOf)
        .orElseGet(() -> pod.sibling("", PodNames.workload(name)));
  }

  /** The ReplicaSets of another controller, such as Argo Rollouts, also form one workload. */
  private ObjectKey workloadOf(ObjectKey controller) {
    if (!controller.kind().equals(ObjectKey.REPLICA_SET)) {
      return controller;
    }
    ObjectKey deployment =
        controller.sibling(ObjectKey.DEPLOYMENT, PodNames.parent(controller.name()));
    if (objects.containsKey(deployment)) {
      return deployment;
    }
    return PodNames.isReplicaSet(controller.name())
        ? controller.sibling(ObjectKey.REPLICA_SET, deployment.name())
        : controller;
  }
}
