package io.heliograph.demo.fleet;

import io.heliograph.demo.simulation.RandomValues;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Chooses the locations of faults, with enough traffic to make each evident. Confined to one
 * thread.
 */
final class FaultPlan {
  private final Fleet fleet;
  private final Deployments deployments;
  private final RandomValues random;
  private final Set<Service> reserved = new HashSet<>();
  private final Service core;
  private final Service canaried;
  private final Service failing;
  private final Service slow;

  FaultPlan(Fleet fleet, Deployments deployments, RandomValues random) {
    this.fleet = fleet;
    this.deployments = deployments;
    this.random = random;
    this.core = reserve(3, busiest(true));
    this.canaried = reserve(3, busiest(false));
    this.failing = reserve(12, busiest(false));
    // The two faults of a pair share no caller, or in a small fleet as few as possible.
    this.slow =
        reserve(
            3,
            busiest(false)
                .sorted(
                    Comparator.comparingLong(
                        one -> one.upstream.stream().filter(failing.upstream::contains).count())));
  }

  /** Whether a service gets no deploys, which would be a second explanation of its fault. */
  boolean isReserved(Service service) {
    return reserved.contains(service);
  }

  List<Fault> locate(FaultKind kind, long nowUnixNanos) {
    return switch (kind) {
      case NODE -> List.of(Fault.slow(kind, busyNode().name(), 30));
      case ZONE ->
          List.of(Fault.failing(kind, random.of(Node.ZONES), 0.25, "input/output error on volume"));
      case DATABASE ->
          List.of(
              Fault.slow(
                  kind, random.of(fleet.sharedDatabases()).host(Environment.PRODUCTION), 40));
      case CANARY -> List.of(canary(nowUnixNanos));
      case PAIR ->
          List.of(
              Fault.failing(kind, failing.name(), 0.4, "rule set is empty"),
              Fault.slow(kind, slow.name(), 30));
      case CORE -> List.of(Fault.failing(kind, core.name(), 0.6, "signing key has expired"));
    };
  }

  private Fault canary(long nowUnixNanos) {
    Pod pod =
        deployments.schedule(
            canaried, Environment.PRODUCTION, "2.0.0", random.of(Node.ZONES), nowUnixNanos);
    return new Fault(
        FaultKind.CANARY, canaried.name(), Optional.of(pod), 1, 0.8, "unknown field in request");
  }

  private Stream<Service> busiest(boolean isCore) {
    return fleet.services().stream()
        .filter(one -> one.tier != Service.ENTRY_TIER && (one.tier == Service.CORE_TIER) == isCore)
        .filter(one -> one.protocol() != Service.Protocol.KAFKA && !isReserved(one))
        .sorted(Comparator.comparingDouble(Service::requestsPerSecond).reversed());
  }

  private Service reserve(int among, Stream<Service> candidates) {
    Service service = oneOfFirst(among, candidates);
    reserved.add(service);
    return service;
  }

  private Node busyNode() {
    Map<Node, Double> rates = new HashMap<>();
    for (Service service : fleet.services()) {
      List<Pod> pods = deployments.of(service, Environment.PRODUCTION);
      pods.forEach(
          pod -> rates.merge(pod.node(), service.requestsPerSecond() / pods.size(), Double::sum));
    }
    return oneOfFirst(
        10,
        fleet.nodes().stream()
            .sorted(Comparator.comparingDouble(node -> -rates.getOrDefault(node, 0.0))));
  }

  private <T> T oneOfFirst(int count, Stream<T> candidates) {
    return random.of(candidates.limit(fleet.shape().scaled(count)).toList());
  }
}
