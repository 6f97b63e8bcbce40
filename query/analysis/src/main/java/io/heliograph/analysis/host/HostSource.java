package io.heliograph.analysis.host;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import io.heliograph.promql.series.Labels;
import io.heliograph.syntax.Literals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A family of metrics, and the labels that identify a host and its reporter in that family. */
enum HostSource {
  /** Inside a pod, {@code host.name} is the pod's name, so the node's name takes precedence. */
  SYSTEM_OF_NODE("hostmetrics", Label.NODE, List.of("job"), List.of(), List.of(Label.POD)),
  SYSTEM("hostmetrics", Label.HOST, List.of("job"), List.of(), List.of(Label.NODE, Label.POD)),
  NODE_EXPORTER("node_exporter", "instance", List.of(), List.of(), List.of()),
  KUBELET_NODE("kubeletstats", Label.NODE, List.of(), List.of(), List.of()),
  KUBELET_POD(
      "kubeletstats", Label.POD, List.of(Label.NAMESPACE, Label.NODE), List.of(), List.of()),
  CADVISOR("cadvisor", "pod", List.of("cluster", "namespace"), List.of(), List.of()),
  /**
   * A process in a pod sees the node's CPU, memory and disks, but its own interfaces and mounts.
   */
  PODS_OF_NODE("hostmetrics", Label.NODE, List.of(), List.of(Label.POD), List.of()),
  PODS_OF_HOST("hostmetrics", Label.HOST, List.of(), List.of(Label.POD), List.of(Label.NODE));

  /** The labels of resource attributes. */
  static final class Label {
    static final String CLUSTER = "k8s_cluster_name";
    static final String NAMESPACE = "k8s_namespace_name";
    static final String NODE = "k8s_node_name";
    static final String POD = "k8s_pod_name";
    static final String HOST = "host_name";
    static final String ZONE = "cloud_availability_zone";

    private Label() {}
  }

  private final String sender;
  private final String nameLabel;

  private final ImmutableList<String> identity;
  private final ImmutableList<String> present;
  private final ImmutableList<String> absent;

  /**
   * @param qualifiers the labels that identify a target, besides its name and its cluster
   * @param present other labels that the series must have
   * @param absent labels that the series must not have
   */
  HostSource(
      String sender,
      String nameLabel,
      List<String> qualifiers,
      List<String> present,
      List<String> absent) {
    this.sender = sender;
    this.nameLabel = nameLabel;
    this.identity =
        Stream.concat(Stream.of(Label.CLUSTER, nameLabel), qualifiers.stream())
            .collect(toImmutableList());
    this.present = Stream.concat(Stream.of(nameLabel), present.stream()).collect(toImmutableList());
    this.absent = ImmutableList.copyOf(absent);
  }

  /** The receiver or exporter that usually sends these metrics. */
  String sender() {
    return sender;
  }

  String nameLabel() {
    return nameLabel;
  }

  boolean isOfPods() {
    return this == KUBELET_POD || this == CADVISOR;
  }

  /** See {@link KubeletQueries#podSeen}. */
  String podSeen(HostPromql q, String function, Duration range) {
    return this == CADVISOR
        ? CadvisorQueries.podSeen(q, function, range)
        : KubeletQueries.podSeen(q, function, range);
  }

  boolean isInPods() {
    return this == PODS_OF_NODE || this == PODS_OF_HOST;
  }

  /** The labels that identify a target in the results of {@link #queries}. */
  Labels identity(Labels labels) {
    return labels.only(identity);
  }

  /** Whether a result of {@link #lastSeen} belongs to this source. */
  boolean includes(Labels labels) {
    return present.stream().noneMatch(label -> labels.get(label).isEmpty())
        && absent.stream().allMatch(label -> labels.get(label).isEmpty());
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
   * The query for the time of each target's newest data point in a range, in Unix seconds. All
   * sources of {@code system.*} have the same query.
   */
  String lastSeen(String environment, Duration range, List<String> matchers) {
    HostPromql q = seen(environment, matchers);
    return switch (this) {
      case SYSTEM_OF_NODE, SYSTEM, PODS_OF_NODE, PODS_OF_HOST -> SystemQueries.lastSeen(q, range);
      case NODE_EXPORTER -> NodeExporterQueries.lastSeen(q, range);
      case KUBELET_NODE -> KubeletQueries.nodeSeen(q, range);
      case KUBELET_POD, CADVISOR -> podSeen(q, "ts_of_last_over_time", range);
    };
  }

  /** Groups the series that meet some matchers as {@link #lastSeen} does. */
  HostPromql seen(String environment, List<String> matchers) {
    return new HostPromql(
            String.join(", ", identity), HostPromql.environment(environment), Duration.ZERO)
        .and(Label.ZONE)
        .where(matchers);
  }

  /** The queries of each measure. The first with a result applies. */
  ListMultimap<HostMeasure, MeasureQuery> queries(HostPromql q) {
    return Multimaps.index(allQueries(q), MeasureQuery::measure);
  }

  private List<MeasureQuery> allQueries(HostPromql q) {
    return switch (this) {
      case SYSTEM_OF_NODE, SYSTEM -> SystemQueries.ofHost(q);
      case PODS_OF_NODE, PODS_OF_HOST -> SystemQueries.ofKernel(q);
      case NODE_EXPORTER -> NodeExporterQueries.of(q);
      case KUBELET_NODE -> KubeletQueries.ofNode(q);
      case KUBELET_POD -> KubeletQueries.ofPod(q);
      case CADVISOR -> CadvisorQueries.ofPod(q);
    };
  }

  /**
   * @param targets at least one. The labels that they share select the series, such as the node of
   *     its pods
   * @param step the interval between evaluations; zero for an instant query
   */
  HostPromql promql(String environment, Collection<HostTarget> targets, Duration step) {
    List<String> shared = new ArrayList<>();
    Labels first = targets.iterator().next().identity();
    List<String> common =
        identity.stream()
            .filter(label ->
                targets.stream()
                    .allMatch(one -> one.identity().get(label).equals(first.get(label))))
            .toList();
    common.forEach(label -> shared.add(label + "=" + Literals.quoted(first.get(label))));
    if (identity.contains(nameLabel()) && !common.contains(nameLabel())) {
      shared.addAll(
          HostPromql.oneOf(
              nameLabel(),
              targets.stream()
                  .map(one -> one.identity().get(nameLabel()))
                  .collect(Collectors.toSet())));
    }
    present.stream()
        .filter(label -> !common.contains(label))
        .forEach(label -> shared.add(label + "!=\"\""));
    absent.forEach(label -> shared.add(label + "=\"\""));
    shared.addAll(HostPromql.environment(environment));
    return new HostPromql(String.join(", ", identity), shared, step);
  }
}
