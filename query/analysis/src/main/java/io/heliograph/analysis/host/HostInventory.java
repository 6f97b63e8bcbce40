package io.heliograph.analysis.host;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import io.heliograph.promql.series.Labels;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The hosts and pods of one call. It joins the names under which metrics, spans and log records
 * refer to the same machine. Confined to the call's thread.
 */
final class HostInventory {

  private static final Pattern IP_ADDRESS = Pattern.compile("[\\d.]+|.*:.*");

  private static final int HOST_NAME_MAX = 63;

  private final ListMultimap<String, HostEntry> hostsByShortName = ArrayListMultimap.create();
  private final ListMultimap<String, HostEntry> podsByName = ArrayListMultimap.create();

  Collection<HostEntry> hosts() {
    return hostsByShortName.values();
  }

  Collection<HostEntry> pods() {
    return podsByName.values();
  }

  /**
   * Adds a result of {@link HostSource#lastSeen}. Sources must be added in their order.
   *
   * @param seenUnixMillis the time of the newest data point
   */
  void addMetrics(HostSource source, Labels labels, long seenUnixMillis) {
    HostEntry.Target target = new HostEntry.Target(source, source.identity(labels));
    String name = source.name(labels);
    if (source == HostSource.KUBELET_POD) {
      podOrNew(labels.get(HostSource.NAMESPACE), name)
          .addTarget(target, labels.get(HostSource.NODE), seenUnixMillis);
    } else {
      hostOrNew(name).addTarget(target, "", seenUnixMillis);
    }
  }

  /** Adds a service to its pod and its host. Metrics must be added first. */
  void addService(Placement placement) {
    // By default, a pod's host name is its own name.
    Optional<HostEntry> pod =
        placement.pod().isEmpty()
            ? pod(placement.namespace(), placement.host())
            : Optional.of(podOrNew(placement.namespace(), placement.pod()));
    pod.ifPresent(found -> {
      found.addService(placement.service());
      found.setNodeIfUnknown(placement.node());
      if (!isHostNameOf(found, placement.host())) {
        found.setNodeIfUnknown(placement.host());
      }
    });
    String host =
        placement.node().isEmpty()
            ? pod.map(HostEntry::node).orElse(placement.host())
            : placement.node();
    if (!host.isEmpty()) {
      hostOrNew(host).addService(placement.service());
    }
  }

  /** Kubernetes truncates a pod's name to 63 characters in its host name, and may add a domain. */
  private static boolean isHostNameOf(HostEntry pod, String host) {
    String podName = shortName(pod.name());
    String name = shortName(host);
    return podName.equals(name) || (podName.length() > HOST_NAME_MAX && podName.startsWith(name));
  }

  /**
   * Finds a host by its name in any letter case. Otherwise a name with a domain and the same name
   * without one match, if that is unambiguous.
   */
  Optional<HostEntry> host(String name) {
    String shortName = shortName(name);
    List<HostEntry> similar = hostsByShortName.get(shortName);
    return similar.stream()
        .filter(host -> host.name().equalsIgnoreCase(name))
        .findFirst()
        .or(() ->
            only(similar)
                .filter(host ->
                    shortName.equalsIgnoreCase(name) || shortName.equalsIgnoreCase(host.name())));
  }

  /** Finds a pod. Without a namespace, the name must be unambiguous. */
  Optional<HostEntry> pod(String namespace, String name) {
    List<HostEntry> named = podsByName.get(name);
    return named.stream()
        .filter(pod -> pod.namespace().equals(namespace))
        .findFirst()
        .or(() -> only(named).filter(pod -> namespace.isEmpty() || pod.namespace().isEmpty()));
  }

  /** The namespaces that have a pod of this name. */
  List<String> namespacesOf(String pod) {
    return podsByName.get(pod).stream().map(HostEntry::namespace).sorted().toList();
  }

  List<HostEntry> podsOn(HostEntry host) {
    return pods().stream().filter(pod -> host(pod.node()).equals(Optional.of(host))).toList();
  }

  private HostEntry hostOrNew(String name) {
    return host(name)
        .orElseGet(() -> {
          HostEntry host = new HostEntry(false, "", name);
          hostsByShortName.put(shortName(name), host);
          return host;
        });
  }

  private HostEntry podOrNew(String namespace, String name) {
    return pod(namespace, name)
        .orElseGet(() -> {
          HostEntry pod = new HostEntry(true, namespace, name);
          podsByName.put(name, pod);
          return pod;
        });
  }

  private static Optional<HostEntry> only(List<HostEntry> entries) {
    return entries.size() == 1 ? Optional.of(entries.getFirst()) : Optional.empty();
  }

  private static String shortName(String name) {
    int dot = name.indexOf('.');
    boolean hasDomain = dot > 0 && !IP_ADDRESS.matcher(name).matches();
    return (hasDomain ? name.substring(0, dot) : name).toLowerCase(Locale.ROOT);
  }
}
