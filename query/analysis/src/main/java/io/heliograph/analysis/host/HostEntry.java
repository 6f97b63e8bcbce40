package io.heliograph.analysis.host;

import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.HostSeries;
import io.heliograph.api.v1.KubernetesCondition;
import io.heliograph.api.v1.Pod;
import io.heliograph.api.v1.UsageOrigin;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The facts that one call collects about a host or pod. Confined to the call's thread. */
final class HostEntry {

  private final boolean isPod;
  private final String cluster;
  private final String namespace;
  private final String name;
  private final Map<List<Object>, HostTarget> targets = new LinkedHashMap<>();
  private final Map<HostMeasure, HostUsage> usage = new EnumMap<>(HostMeasure.class);
  private final NavigableSet<String> services = new TreeSet<>();
  private final List<HostSeries> trends = new ArrayList<>();
  private final Set<ServiceId> serviceIds = new HashSet<>();
  private Pod status = Pod.getDefaultInstance();
  private String node = "";
  private String zone = "";
  private long lastSeenUnixMillis;

  HostEntry(boolean isPod, String cluster, String namespace, String name) {
    this.isPod = isPod;
    this.cluster = cluster;
    this.namespace = namespace;
    this.name = name;
  }

  /** The Kubernetes cluster; empty if unknown. */
  String cluster() {
    return cluster;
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

  Collection<HostTarget> targets() {
    return targets.values();
  }

  /** The targets, in order of precedence. */
  List<HostTarget> targets(HostMeasure measure) {
    return targets().stream().sorted(HostTarget.precedence(measure)).toList();
  }

  /** A pod that moved gets its latest node. */
  void addTarget(HostTarget target, String podNode) {
    long seenUnixMillis = target.lastSeenUnixMillis();
    targets.merge(
        List.of(target.source(), target.identity()),
        target,
        BinaryOperator.maxBy(Comparator.comparingLong(HostTarget::lastSeenUnixMillis)));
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

  /** The first zone stays, so that of the metrics takes precedence over those of services. */
  void setZoneIfUnknown(String name) {
    if (zone.isEmpty()) {
      zone = name;
    }
  }

  void addService(Placement placement) {
    addService(placement.serviceId());
    setZoneIfUnknown(placement.zone());
  }

  void addService(ServiceId id) {
    services.add(id.name());
    serviceIds.add(id);
  }

  void setCondition(KubernetesCondition condition) {
    status = Pod.newBuilder().setCondition(condition).build();
  }

  void setStatus(Pod pod) {
    status = pod;
  }

  /** Whether Kubernetes reports that it should be ready, and is not. */
  boolean isUnready() {
    return switch (status.getCondition().getKind()) {
      case KIND_STARTING -> true;
      case KIND_FAILED, KIND_EVICTED -> false;
      default -> status.getCondition().getAbnormal();
    };
  }

  boolean runsAnyOf(ServiceScope scope) {
    return serviceIds.stream().anyMatch(scope::contains);
  }

  /** A frozen placement can lack its namespace, and then counts for each namesake. */
  boolean runs(String service, ServiceNames names) {
    return serviceIds.stream().anyMatch(id -> id.isSelectedBy(service))
        || serviceIds.contains(new ServiceId("", names.idOf(service).name()));
  }

  void setUsage(HostMeasure measure, HostUsage value) {
    usage.put(measure, value);
  }

  void addTrend(HostSeries trend) {
    trends.add(trend);
  }

  Optional<HostUsage> usageOf(HostMeasure measure) {
    return Optional.ofNullable(usage.get(measure));
  }

  /** Negative infinity if the measure has no value. */
  double usage(HostMeasure measure) {
    return usageOf(measure).map(HostUsage::value).orElse(Double.NEGATIVE_INFINITY);
  }

  boolean contains(String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT);
    return Stream.concat(Stream.of(name, cluster, zone, namespace, node), services.stream())
        .anyMatch(field -> field.toLowerCase(Locale.ROOT).contains(lowerCase));
  }

  /** The message for a list, which has only the origins of uncertain values. */
  Host toRow() {
    return toMessage(origin -> !origin.getUncertainty().isEmpty());
  }

  Host toDetails() {
    return toMessage(_ -> true);
  }

  private Host toMessage(Predicate<UsageOrigin> isShown) {
    Host.Builder host =
        Host.newBuilder()
            .setName(name)
            .setPod(isPod)
            .setNamespace(namespace)
            .setCluster(cluster)
            .setNode(node)
            .setZone(zone)
            .addAllServices(services)
            .addAllTrends(trends)
            .addAllSources(
                targets().stream()
                    .map(HostTarget::source)
                    .sorted()
                    .map(HostSource::sender)
                    .distinct()
                    .toList())
            .setLastSeenUnixNano(TimeUnit.MILLISECONDS.toNanos(lastSeenUnixMillis));
    if (status.hasCondition()) {
      host.setCondition(status.getCondition());
    }
    if (status.hasRestartCount()) {
      host.setRestartCount(status.getRestartCount());
    }
    usage.forEach((measure, value) -> {
      host.putUsage(measure.key(), value.value());
      if (isShown.test(value.origin())) {
        host.putOrigins(measure.key(), value.origin());
      }
    });
    return host.build();
  }
}
