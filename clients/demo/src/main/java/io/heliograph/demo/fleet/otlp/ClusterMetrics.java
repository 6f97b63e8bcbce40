package io.heliograph.demo.fleet.otlp;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.Node;
import io.heliograph.demo.fleet.Pod;
import io.heliograph.wire.OtlpTag;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/**
 * Writes the metrics of the Collector's cluster receiver, with the options from "Send data". All
 * nodes and pods are ready. Confined to one thread.
 */
final class ClusterMetrics {
  private static final long PERIOD_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int BATCH_BYTES = 1 << 20;

  /** By default, Kubernetes keeps ten old ReplicaSets of a Deployment. */
  private static final int REPLICA_SETS_MAX = 11;

  private static final int PHASE_RUNNING = 2;
  private static final int NO_POD_REASON = 6;
  private static final int CUMULATIVE = 2;
  private static final String REASON = "k8s.container.status.reason";
  private static final List<String> REASONS =
      List.of(
          "ContainerCreating",
          "CrashLoopBackOff",
          "CreateContainerConfigError",
          "ErrImagePull",
          "ImagePullBackOff",
          "OOMKilled",
          "Completed",
          "Error",
          "ContainerCannotRun");

  private record Deployment(String namespace, String name) {
    static Deployment of(Pod pod) {
      return new Deployment(pod.kubernetesNamespace(), pod.service().name());
    }
  }

  private final RequestWriter out;
  private final FleetSimulation simulation;
  private final Map<Deployment, SequencedSet<String>> replicaSets = new HashMap<>();

  ClusterMetrics(RequestWriter out, FleetSimulation simulation) {
    this.out = out;
    this.simulation = simulation;
  }

  /** Returns the requests for the whole cluster once per minute, and otherwise none. */
  List<byte[]> requests() {
    if (simulation.nowUnixNanos() % PERIOD_NANOS >= FleetSimulation.INTERVAL.toNanos()) {
      return List.of();
    }
    List<byte[]> requests = new ArrayList<>();
    simulation.pods().stream()
        .collect(groupingBy(Deployment::of, LinkedHashMap::new, toList()))
        .forEach((deployment, pods) -> {
          writeDeployment(deployment, pods);
          pods.forEach(this::writePod);
          if (out.wire.size() >= BATCH_BYTES) {
            requests.add(out.finish());
          }
        });
    for (Node node : simulation.fleet().nodes()) {
      out.resource(() -> out.describeNode(node), () -> gauge("k8s.node.condition_ready", "", 1));
    }
    requests.add(out.finish());
    return Collections.unmodifiableList(requests);
  }

  private void writeDeployment(Deployment deployment, List<Pod> pods) {
    writeReplicas("k8s.deployment", deployment.namespace(), deployment.name(), pods.size());
    List<String> owners = pods.stream().map(Pod::replicaSet).toList();
    SequencedSet<String> kept = replicaSets.computeIfAbsent(deployment, _ -> new LinkedHashSet<>());
    owners.forEach(kept::addLast);
    while (kept.size() > REPLICA_SETS_MAX) {
      kept.removeFirst();
    }
    for (String name : kept) {
      writeReplicas(
          "k8s.replicaset",
          deployment.namespace(),
          name,
          owners.stream().filter(name::equals).count());
    }
  }

  private void writeReplicas(String prefix, String namespace, String name, long count) {
    out.resource(
        () -> {
          out.describeCluster();
          out.describe("k8s.namespace.name", namespace);
          out.describe(prefix + ".name", name);
        },
        () -> {
          gauge(prefix + ".desired", "{pod}", count);
          gauge(prefix + ".available", "{pod}", count);
        });
  }

  private void writePod(Pod pod) {
    out.resource(
        () -> {
          out.describeService(pod);
          out.describe("k8s.deployment.name", pod.service().name());
          out.describe("k8s.replicaset.name", pod.replicaSet());
          out.describe("k8s.container.name", "app");
        },
        () -> {
          gauge("k8s.pod.phase", "", PHASE_RUNNING);
          gauge("k8s.pod.status_reason", "", NO_POD_REASON);
          gauge("k8s.container.ready", "", 1);
          gauge("k8s.container.restarts", "{restart}", 0);
          gauge("k8s.container.cpu_limit", "{cpu}", 2);
          gauge("k8s.container.memory_limit", "By", 1 << 30);
          writeReasons();
        });
  }

  private void writeReasons() {
    out.beginMetric(REASON, "{container}").begin(OtlpTag.Metric.SUM);
    for (String reason : REASONS) {
      out.beginPoint(simulation.nowUnixNanos(), 0);
      out.attribute(OtlpTag.NumberPoint.ATTRIBUTES, REASON, reason);
      out.wire.end();
    }
    out.wire.varint(OtlpTag.MetricData.AGGREGATION_TEMPORALITY, CUMULATIVE).end().end();
  }

  private void gauge(String name, String unit, long value) {
    out.gauge(name, unit, simulation.nowUnixNanos(), (double) value);
  }
}
