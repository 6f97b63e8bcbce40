package io.heliograph.analysis.host;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.analysis.host.HostSource.Label;
import io.heliograph.promql.series.Labels;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * The hosts and pods of one call. It joins the names under which metrics, spans and log records
 * refer to the same machine. Confined to the call's thread.
 */
final class HostInventory {

  private static final Pattern IP_ADDRESS = Pattern.compile("[\\d.]+|.*:.*");

  private static final int HOST_NAME_MAX = 63;

  /**
   * A result of {@link HostSource#lastSeen}.
   *
   * @param firstUnixMillis reads the time of a pod's first data point in the range
   */
  record Seen(HostSource source, Labels labels, LongSupplier firstUnixMillis, long lastUnixMillis) {

    private String cluster() {
      return labels.get(labels.get(Label.CLUSTER).isEmpty() ? "cluster" : Label.CLUSTER);
    }

    private String node() {
      return labels.get(labels.get(Label.NODE).isEmpty() ? "node" : Label.NODE);
    }

    private HostTarget target() {
      return new HostTarget(source, source.identity(labels), lastUnixMillis);
    }

    private boolean runsBeside(Seen other) {
      return !node().isEmpty()
          && !other.node().isEmpty()
          && !node().equals(other.node())
          && firstUnixMillis.getAsLong() < other.lastUnixMillis
          && other.firstUnixMillis.getAsLong() < lastUnixMillis;
    }
  }

  private final ListMultimap<String, HostEntry> hostsByShortName = ArrayListMultimap.create();
  private final ListMultimap<String, HostEntry> podsByName = ArrayListMultimap.create();
  private final ListMultimap<HostEntry, Seen> instances = ArrayListMultimap.create();

  /** Targets that name their cluster are added first, because the others may refer to them. */
  HostInventory(List<Seen> targets) {
    for (Seen seen :
        targets.stream().sorted(Comparator.comparing(one -> one.cluster().isEmpty())).toList()) {
      if (seen.source.isOfPods()) {
        addPod(seen);
      } else {
        addHost(seen);
      }
    }
  }

  Collection<HostEntry> hosts() {
    return hostsByShortName.values();
  }

  Collection<HostEntry> pods() {
    return podsByName.values();
  }

  private void addHost(Seen seen) {
    HostEntry host = hostOrNew(seen.cluster(), seen.source.name(seen.labels));
    host.addTarget(seen.target(), "");
    host.setZoneIfUnknown(seen.labels.get(Label.ZONE));
  }

  /**
   * A pod that is recreated keeps its name. Pods of one name that run at the same time on different
   * nodes are in different clusters, whether or not these have names.
   */
  private void addPod(Seen seen) {
    String name = seen.source.name(seen.labels);
    String namespace =
        seen.labels.get(seen.source == HostSource.CADVISOR ? "namespace" : Label.NAMESPACE);
    List<HostEntry> same =
        pods(seen.cluster(), namespace, name).stream()
            .filter(pod -> pod.namespace().equals(namespace))
            .filter(pod -> instances.get(pod).stream().noneMatch(seen::runsBeside))
            .toList();
    HostEntry pod =
        choose(same, seen.node()).orElseGet(() -> newPod(seen.cluster(), namespace, name));
    instances.put(pod, seen);
    pod.addTarget(seen.target(), seen.node());
    pod.setZoneIfUnknown(seen.labels.get(Label.ZONE));
  }

  /** Adds a service to its pod and its host. Placements must be added in their order. */
  void addService(Placement placement) {
    Optional<HostEntry> pod = addPodOf(placement);
    pod.ifPresent(found -> found.addService(placement));
    addHostOf(placement, pod).ifPresent(host -> host.addService(placement));
  }

  /** Returns the host of a placement, and adds it if it is new. Empty if it names none. */
  Optional<HostEntry> addHostOf(Placement placement) {
    return addHostOf(placement, addPodOf(placement));
  }

  private Optional<HostEntry> addPodOf(Placement placement) {
    String podName = placement.podOrHost();
    Optional<HostEntry> pod =
        choose(pods(placement.cluster(), placement.namespace(), podName), placement.node());
    if (pod.isEmpty() && !placement.pod().isEmpty()) {
      pod = Optional.of(newPod(placement.cluster(), placement.namespace(), podName));
    }
    pod.ifPresent(found -> {
      found.setNodeIfUnknown(placement.node());
      if (!isHostNameOf(found, placement.host())) {
        found.setNodeIfUnknown(placement.host());
      }
    });
    return pod;
  }

  private Optional<HostEntry> addHostOf(Placement placement, Optional<HostEntry> pod) {
    String host =
        placement.node().isEmpty()
            ? pod.map(HostEntry::node).orElse(placement.host())
            : placement.node();
    String cluster =
        placement.cluster().isEmpty()
            ? pod.map(HostEntry::cluster).orElse("")
            : placement.cluster();
    return host.isEmpty() ? Optional.empty() : Optional.of(hostOrNew(cluster, host));
  }

  /** Kubernetes truncates a pod's name to 63 characters in its host name, and may add a domain. */
  private static boolean isHostNameOf(HostEntry pod, String host) {
    String podName = shortName(pod.name());
    String name = shortName(host);
    return podName.equals(name) || (podName.length() > HOST_NAME_MAX && podName.startsWith(name));
  }

  /**
   * Finds hosts by their name in any letter case. Otherwise a name with a domain and the same name
   * without one match, if that is unambiguous.
   *
   * @param cluster empty for any
   */
  List<HostEntry> hosts(String cluster, String name) {
    String shortName = shortName(name);
    List<HostEntry> similar =
        matching(hostsByShortName.get(shortName), HostEntry::cluster, cluster);
    List<HostEntry> named =
        similar.stream().filter(host -> host.name().equalsIgnoreCase(name)).toList();
    return named.isEmpty()
        ? only(similar)
            .filter(
                host -> shortName.equalsIgnoreCase(name) || shortName.equalsIgnoreCase(host.name()))
            .stream()
            .toList()
        : named;
  }

  /** Finds the pods of a name. An empty cluster or namespace matches any. */
  List<HostEntry> pods(String cluster, String namespace, String name) {
    return matching(
        matching(podsByName.get(name), HostEntry::namespace, namespace),
        HostEntry::cluster,
        cluster);
  }

  /** The entries that have a value, or else those for which it is unknown. */
  private static List<HostEntry> matching(
      List<HostEntry> entries, Function<HostEntry, String> field, String value) {
    if (value.isEmpty() || entries.isEmpty()) {
      return entries;
    }
    List<HostEntry> equal =
        entries.stream().filter(entry -> field.apply(entry).equals(value)).toList();
    return equal.isEmpty()
        ? entries.stream().filter(entry -> field.apply(entry).isEmpty()).toList()
        : equal;
  }

  /** The only entry, or the one on a node, or the one that stands for an ambiguous name. */
  static Optional<HostEntry> choose(List<HostEntry> entries, String node) {
    return only(entries)
        .or(() ->
            only(
                entries.stream()
                    .filter(entry -> !node.isEmpty() && entry.node().equals(node))
                    .toList()))
        .or(() ->
            entries.stream()
                .filter(entry ->
                    entry.cluster().isEmpty() && (!entry.isPod() || entry.targets().isEmpty()))
                .findFirst());
  }

  List<HostEntry> podsOn(HostEntry host) {
    return pods().stream()
        .filter(pod -> choose(hosts(pod.cluster(), pod.node()), "").equals(Optional.of(host)))
        .toList();
  }

  HostEntry podOrNew(String cluster, String namespace, String name, String node) {
    HostEntry pod =
        choose(pods(cluster, namespace, name), node)
            .orElseGet(() -> newPod(cluster, namespace, name));
    pod.setNodeIfUnknown(node);
    return pod;
  }

  HostEntry hostOrNew(String cluster, String name) {
    return choose(hosts(cluster, name), "")
        .orElseGet(() -> {
          HostEntry host = new HostEntry(false, cluster, "", name);
          hostsByShortName.put(shortName(name), host);
          return host;
        });
  }

  private HostEntry newPod(String cluster, String namespace, String name) {
    HostEntry pod = new HostEntry(true, cluster, namespace, name);
    podsByName.put(name, pod);
    return pod;
  }

  private static Optional<HostEntry> only(List<HostEntry> entries) {
    return entries.size() == 1 ? Optional.of(entries.getFirst()) : Optional.empty();
  }

  static String shortName(String name) {
    int dot = name.indexOf('.');
    boolean hasDomain = dot > 0 && !IP_ADDRESS.matcher(name).matches();
    return (hasDomain ? name.substring(0, dot) : name).toLowerCase(Locale.ROOT);
  }
}
