package io.heliograph.analysis.host;

import io.heliograph.analysis.kubernetes.ClusterReader;
import io.heliograph.analysis.kubernetes.NodeStatus;
import io.heliograph.analysis.kubernetes.ObjectKey;
import io.heliograph.analysis.kubernetes.PodMessages;
import io.heliograph.analysis.kubernetes.PodStatus;
import io.heliograph.analysis.kubernetes.WorkloadStatus;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Adds Kubernetes conditions to hosts and pods. It also adds those that only the cluster knows: a
 * pending pod has neither usage nor spans. Confined to the call's thread.
 */
final class HostConditions {
  private final ClusterReader reader;
  private final ServiceWorkloads workloads;
  private final long time;

  HostConditions(Shards shards, Call call, long unixMillis, Collection<Warning> warnings) {
    this.reader = new ClusterReader(shards, call, warnings);
    this.workloads = new ServiceWorkloads(shards, call, warnings);
    this.time = TimeUnit.MILLISECONDS.toNanos(unixMillis);
  }

  /** Adds the nodes or pods that a request can list. */
  void add(HostInventory inventory, ListHostsRequest request, ServiceNames names) {
    String service = request.getService();
    if (!request.getPods()) {
      addNodes(inventory, request.getEnvironment());
    } else if (service.isEmpty()) {
      addAllPods(inventory, request.getEnvironment());
    } else {
      addPodsOf(service, names.idOf(service), request.getEnvironment(), inventory);
    }
  }

  /** A list for one environment gets no new entries, because a node does not name its own. */
  void addNodes(HostInventory inventory, String environment) {
    for (NodeStatus node : reader.nodes(time).nodes(time)) {
      ObjectKey key = node.key();
      if (environment.isEmpty() || !inventory.hosts(key.cluster(), key.name()).isEmpty()) {
        inventory
            .hostOrNew(key.cluster(), key.name())
            .setCondition(node.condition(time).toMessage());
      }
    }
  }

  /** The conditions suffice to sort the pods. {@link #complete} reads their details. */
  private void addAllPods(HostInventory inventory, String environment) {
    for (PodStatus pod : reader.allPods(time).pods(time)) {
      ObjectKey key = pod.key();
      if (environment.isEmpty()
          || !inventory.pods(key.cluster(), key.namespace(), key.name()).isEmpty()) {
        entry(inventory, pod).setCondition(pod.condition(time).toMessage());
      }
    }
  }

  private void addPodsOf(
      String service, ServiceId id, String environment, HostInventory inventory) {
    if (reader.hasMetrics(time)) {
      for (WorkloadStatus workload :
          workloads.of(service, environment, ClusterReader.before(time)).workloads()) {
        workload.pods(time).forEach(pod -> describe(inventory, pod).addService(id));
      }
    }
  }

  /** Adds the pods with some names, or completes their entries. */
  void complete(HostInventory inventory, List<String> podNames) {
    if (!podNames.isEmpty()) {
      reader.pods(podNames, time).pods(time).forEach(pod -> describe(inventory, pod));
    }
  }

  private HostEntry describe(HostInventory inventory, PodStatus pod) {
    HostEntry entry = entry(inventory, pod);
    entry.setStatus(PodMessages.pod(pod, time).build());
    return entry;
  }

  private static HostEntry entry(HostInventory inventory, PodStatus pod) {
    return inventory.podOrNew(
        pod.key().cluster(), pod.key().namespace(), pod.key().name(), pod.node());
  }
}
