package io.heliograph.analysis.host;

import io.heliograph.api.v1.Host;
import io.heliograph.promql.series.Labels;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The facts that one call collects about a host or pod. Confined to the call's thread. */
final class HostEntry {

  /** The series of one source that belong to the host. */
  record Target(HostSource source, Labels identity) {}

  private final boolean isPod;
  private final String namespace;
  private final String name;
  private final List<Target> targets = new ArrayList<>();
  private final Map<HostMeasure, Double> usage = new EnumMap<>(HostMeasure.class);
  private final NavigableSet<String> services = new TreeSet<>();
  private String node = "";
  private long lastSeenUnixMillis;

  HostEntry(boolean isPod, String namespace, String name) {
    this.isPod = isPod;
    this.namespace = namespace;
    this.name = name;
  }

  boolean isPod() {
    return isPod;
  }

  String namespace() {
    return namespace;
  }

  String name() {
    return name;
  }

  /** The host of a pod; empty if unknown. */
  String node() {
    return node;
  }

  /** 0 without metrics. */
  long lastSeenUnixMillis() {
    return lastSeenUnixMillis;
  }

  /** The targets, in order of precedence. */
  List<Target> targets() {
    return targets;
  }

  /** Targets must be added in order of precedence. A pod that moved gets its latest node. */
  void addTarget(Target target, String podNode, long seenUnixMillis) {
    if (!targets.contains(target)) {
      targets.add(target);
    }
    if (!podNode.isEmpty() && (node.isEmpty() || seenUnixMillis > lastSeenUnixMillis)) {
      node = podNode;
    }
    lastSeenUnixMillis = Math.max(lastSeenUnixMillis, seenUnixMillis);
  }

  void setNodeIfUnknown(String podNode) {
    if (node.isEmpty()) {
      node = podNode;
    }
  }

  void addService(String service) {
    services.add(service);
  }

  boolean runs(String service) {
    return services.contains(service);
  }

  /** Keeps the first finite value of each measure. */
  void addUsage(HostMeasure measure, double value) {
    if (Double.isFinite(value)) {
      usage.putIfAbsent(measure, value);
    }
  }

  /** Negative infinity if the measure has no value. */
  double usage(HostMeasure measure) {
    return usage.getOrDefault(measure, Double.NEGATIVE_INFINITY);
  }

  boolean contains(String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT);
    return Stream.concat(Stream.of(name, namespace, node), services.stream())
        .anyMatch(field -> field.toLowerCase(Locale.ROOT).contains(lowerCase));
  }

  Host toMessage() {
    Host.Builder host =
        Host.newBuilder()
            .setName(name)
            .setPod(isPod)
            .setNamespace(namespace)
            .setNode(node)
            .addAllServices(services)
            .addAllSources(targets.stream().map(one -> one.source.sender()).distinct().toList())
            .setLastSeenUnixNano(TimeUnit.MILLISECONDS.toNanos(lastSeenUnixMillis));
    usage.forEach((measure, value) -> host.putUsage(measure.key(), value));
    return host.build();
  }
}
