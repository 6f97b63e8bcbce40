package io.heliograph.analysis.host;

import io.heliograph.promql.series.Labels;
import io.heliograph.syntax.Literals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A family of metrics and the labels that identify a host in it. If several sources report the same
 * measure of a host, the first in this order is used.
 */
enum HostSource {
  /** Inside a pod, {@code host.name} is the pod's name, so the node's name takes precedence. */
  SYSTEM_OF_NODE("hostmetrics", "k8s_node_name"),
  SYSTEM("hostmetrics", "host_name"),
  NODE_EXPORTER("node_exporter", "instance"),
  KUBELET_NODE("kubeletstats", "k8s_node_name"),
  KUBELET_POD("kubeletstats", "k8s_pod_name");

  static final String NAMESPACE = "k8s_namespace_name";
  static final String NODE = "k8s_node_name";

  private final String sender;
  private final String nameLabel;

  HostSource(String sender, String nameLabel) {
    this.sender = sender;
    this.nameLabel = nameLabel;
  }

  /** The receiver or exporter that usually sends these metrics. */
  String sender() {
    return sender;
  }

  /** The labels that identify a host in the results of {@link #queries}. */
  Labels identity(Labels labels) {
    return labels.only(identityLabels());
  }

  private List<String> identityLabels() {
    return this == KUBELET_POD ? List.of(NAMESPACE, nameLabel) : List.of(nameLabel);
  }

  /** The name of a host in the result of {@link #lastSeen}. */
  String name(Labels labels) {
    String name = labels.get(nameLabel);
    if (this != NODE_EXPORTER) {
      return name;
    }
    return labels.get("nodename").isEmpty()
        ? name.replaceFirst(":\\d+$", "")
        : labels.get("nodename");
  }

  /**
   * @param selection labels that the series must have; empty for all hosts
   * @param step the interval between evaluations; zero for an instant query
   */
  HostPromql promql(String environment, Labels selection, Duration step) {
    List<String> scope = new ArrayList<>();
    selection.forEach((label, value) -> scope.add(label + "=" + Literals.quoted(value)));
    if (selection.get(nameLabel).isEmpty()) {
      scope.add(nameLabel + "!=\"\"");
    }
    if (this == SYSTEM) {
      scope.add(NODE + "=\"\"");
    }
    scope.addAll(HostPromql.environment(environment));
    return new HostPromql(String.join(", ", identityLabels()), scope, step);
  }

  /** The query for the time of each host's newest data point in a range, in Unix seconds. */
  String lastSeen(HostPromql promql, Duration range) {
    return switch (this) {
      case SYSTEM_OF_NODE, SYSTEM -> MeasureQueries.systemSeen(promql, range);
      case NODE_EXPORTER -> MeasureQueries.nodeExporterSeen(promql, range);
      case KUBELET_NODE -> MeasureQueries.nodeSeen(promql, range);
      case KUBELET_POD -> MeasureQueries.podSeen(promql, range);
    };
  }

  Map<HostMeasure, String> queries(HostPromql promql) {
    return switch (this) {
      case SYSTEM_OF_NODE, SYSTEM -> MeasureQueries.system(promql);
      case NODE_EXPORTER -> MeasureQueries.nodeExporter(promql);
      case KUBELET_NODE -> MeasureQueries.node(promql);
      case KUBELET_POD -> MeasureQueries.pod(promql);
    };
  }
}
