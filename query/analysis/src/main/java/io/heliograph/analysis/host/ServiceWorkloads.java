package io.heliograph.analysis.host;

import io.heliograph.analysis.kubernetes.ClusterReader;
import io.heliograph.analysis.kubernetes.ClusterStatus;
import io.heliograph.analysis.kubernetes.Events;
import io.heliograph.analysis.kubernetes.ObjectKey;
import io.heliograph.analysis.kubernetes.PodNames;
import io.heliograph.analysis.kubernetes.WorkloadStatus;
import io.heliograph.api.v1.Rollout;
import io.heliograph.api.v1.Workload;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Relates services to Kubernetes workloads. Confined to the call's thread.
 *
 * <p>Their names can differ, and the pods that matter most send nothing. So one pod that has sent
 * spans gives its whole workload a service: the spans of checkout from {@code web-7d9f8b6c5d-x2k4p}
 * also make it the service of the pending pod {@code web-5c6b7d8f9c-q8z2m}. A workload without
 * telemetry is a service of its own name.
 */
public final class ServiceWorkloads {
  /** A service that is down keeps its workloads for as long as it has a state. */
  private static final long LOOKBACK_NANOS = Duration.ofHours(4).toNanos();

  /**
   * A lasting fault in a workload of a service.
   *
   * @param name that of the service, as users see it
   */
  public record Fault(ServiceId service, String name, String environment, Workload workload) {}

  /**
   * The workloads of one service.
   *
   * @param unreported its pods that send spans or log records, but whose workloads have no metrics
   */
  public record Found(List<WorkloadStatus> workloads, Events events, List<Placement> unreported) {}

  private record Owner(ServiceId service, String name, String environment) {}

  private final Shards shards;
  private final Call call;
  private final Collection<Warning> warnings;
  private final ClusterReader reader;

  /**
   * @param warnings receives the reasons why a result is incomplete
   */
  public ServiceWorkloads(Shards shards, Call call, Collection<Warning> warnings) {
    this.shards = shards;
    this.call = call;
    this.warnings = warnings;
    this.reader = new ClusterReader(shards, call, warnings);
  }

  /**
   * @param environment empty for all
   * @param range that of the metrics to read
   */
  public Found of(String service, String environment, TimeRange range) {
    long time = range.lastUnixNanos();
    List<Sender> recent = sendersOf(service, time, Placements.WINDOW_NANOS);
    List<Sender> all = recent.isEmpty() ? sendersOf(service, time, LOOKBACK_NANOS) : recent;
    List<Sender> senders =
        all.stream().filter(one -> mayBeIn(one.environment(), environment)).toList();
    ClusterStatus status = reader.workloads(workloadNames(service, senders), range);
    List<WorkloadStatus> candidates = status.workloads();
    boolean isByName =
        all.stream().noneMatch(one -> one.hasPod() || candidates.stream().anyMatch(one::runsIn));
    Predicate<WorkloadStatus> isOwn =
        one ->
            isByName
                ? idOf(one).isSelectedBy(service) && mayBeIn(one.environment(), environment)
                : senders.stream().anyMatch(sender -> sender.runsIn(one));
    status =
        reader.withEvents(
            status,
            candidates.stream().filter(isOwn).map(one -> one.key().name()).distinct().toList(),
            time);
    List<Placement> unreported =
        recent.stream()
            .filter(one ->
                one.hasPod()
                    && mayBeIn(one.environment(), environment)
                    && candidates.stream()
                        .noneMatch(
                            workload -> one.runsIn(workload) && reportsOn(workload, one, time)))
            .map(Sender::placement)
            .toList();
    return new Found(
        status.workloads().stream().filter(isOwn).toList(), status.events(), unreported);
  }

  private static Set<String> workloadNames(String service, List<Sender> senders) {
    Set<String> names = new TreeSet<>(Set.of(service.substring(service.lastIndexOf('/') + 1)));
    senders.forEach(one -> names.add(PodNames.workload(one.placement().podOrHost())));
    names.remove("");
    return names;
  }

  /** A pod without metrics was deleted, unless a scope hides a part of its workload's metrics. */
  private boolean reportsOn(WorkloadStatus workload, Sender sender, long time) {
    return call.scope().isAll()
        || !workload.key().kind().isEmpty()
        || workload.pods(time).stream()
            .anyMatch(pod -> pod.key().name().equals(sender.placement().pod()));
  }

  /** Whether an environment is unknown or selected. An empty selection means all. */
  public static boolean mayBeIn(String environment, String selected) {
    return environment.isEmpty() || selected.isEmpty() || environment.equals(selected);
  }

  /** The lasting faults of all workloads. */
  public List<Fault> faults(long time) {
    List<ClusterReader.Fault> faults = reader.faults(time);
    if (faults.isEmpty()) {
      return List.of();
    }
    ServiceNames names = new Traces(shards).serviceNames(call);
    List<Sender> senders =
        senders(
            faults.stream()
                .map(one -> PodNames.prefix(one.message().getName()))
                .distinct()
                .toList(),
            time,
            LOOKBACK_NANOS);
    return faults.stream()
        .flatMap(one ->
            owners(one.status(), one.hasNamesake(), senders, names)
                .map(owner ->
                    new Fault(owner.service, owner.name, owner.environment, one.message())))
        .toList();
  }

  /** The rollouts in a range, oldest first. An empty service or environment means all. */
  List<Rollout> rollouts(String service, String environment, TimeRange range) {
    long time = range.lastUnixNanos();
    List<WorkloadStatus> all =
        reader.replicaSets(
            service.isEmpty()
                ? Set.of()
                : workloadNames(service, sendersOf(service, time, LOOKBACK_NANOS)),
            range);
    List<WorkloadStatus> changed =
        all.stream().filter(one -> !one.rollouts(range).isEmpty()).toList();
    if (changed.isEmpty()) {
      return List.of();
    }
    Map<String, Set<String>> namespaces =
        all.stream()
            .map(WorkloadStatus::key)
            .collect(
                Collectors.groupingBy(
                    ObjectKey::name, Collectors.mapping(ObjectKey::namespace, Collectors.toSet())));
    ServiceNames names = new Traces(shards).serviceNames(call);
    List<Sender> senders =
        senders(
            changed.stream().map(one -> PodNames.prefix(one.key().name())).toList(),
            time,
            LOOKBACK_NANOS);
    List<Rollout> found = new ArrayList<>();
    for (WorkloadStatus workload : changed) {
      boolean hasNamesake = namespaces.getOrDefault(workload.key().name(), Set.of()).size() > 1;
      owners(workload, hasNamesake, senders, names)
          .filter(one -> service.isEmpty() || one.service.isSelectedBy(service))
          .filter(one -> mayBeIn(one.environment, environment))
          .forEach(owner ->
              workload
                  .rollouts(range)
                  .forEach(one -> found.add(one.toBuilder().setService(owner.name).build())));
    }
    return found.stream()
        .distinct()
        .sorted(Comparator.comparingLong(Rollout::getTimeUnixNano))
        .toList();
  }

  private static Stream<Owner> owners(
      WorkloadStatus workload, boolean hasNamesake, List<Sender> all, ServiceNames names) {
    String name = workload.key().name();
    // Container logs get the workload's name, and a sidecar can send spans under its own.
    List<Sender> senders =
        preferring(
            preferring(all.stream().filter(one -> one.runsIn(workload)).toList(), Sender::hasSpans),
            one -> one.service().name().equals(name));
    Optional<ServiceId> withoutPods =
        names
            .identify(name)
            .filter(id ->
                id.namespace().isEmpty()
                    || id.equals(idOf(workload))
                    || senders.stream().anyMatch(one -> one.service().equals(id)))
            .filter(id ->
                !hasNamesake
                    && senders.stream().noneMatch(Sender::hasSpans)
                    && all.stream().noneMatch(one -> one.hasPod() && one.service().equals(id)));
    BiFunction<ServiceId, String, Owner> of =
        (id, environment) -> {
          boolean isAmbiguous = hasNamesake && !names.find(id.name()).contains(id);
          return new Owner(
              id, isAmbiguous ? id.qualified() : names.distinctNameOf(id), environment);
        };
    return senders.isEmpty() || withoutPods.isPresent()
        ? Stream.of(of.apply(withoutPods.orElse(idOf(workload)), workload.environment()))
        : senders.stream().map(one -> of.apply(one.service(), one.environment())).distinct();
  }

  private static List<Sender> preferring(List<Sender> senders, Predicate<Sender> isPreferred) {
    return senders.stream().anyMatch(isPreferred)
        ? senders.stream().filter(isPreferred).toList()
        : senders;
  }

  /** The Collector's k8s_attributes processor derives the same service. */
  private static ServiceId idOf(WorkloadStatus workload) {
    return new ServiceId(workload.key().namespace(), workload.key().name());
  }

  private List<Sender> sendersOf(String service, long time, long nanos) {
    List<String> names =
        Stream.concat(
                Stream.of(service), ServiceId.ofQualified(service).stream().map(ServiceId::name))
            .toList();
    return senders(names, time, nanos).stream()
        .filter(one -> one.service().isSelectedBy(service))
        .toList();
  }

  private List<Sender> senders(List<String> prefixes, long time, long nanos) {
    var request =
        new Sender.Request(
            Placements.wholeMinutes(TimeRange.closed(Math.max(0, time - nanos), time)), prefixes);
    List<Sender.Found> parts = shards.all(call, Sender.READ, request).values();
    parts.forEach(part -> warnings.addAll(part.warnings()));
    return parts.stream()
        .flatMap(part -> part.senders().stream())
        .distinct()
        .sorted(Comparator.comparing(Sender::placement, Placement.ORDER))
        .toList();
  }
}
