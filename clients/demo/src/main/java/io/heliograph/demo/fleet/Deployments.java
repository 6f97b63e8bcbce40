package io.heliograph.demo.fleet;

import static java.util.Objects.requireNonNull;

import io.heliograph.demo.simulation.RandomValues;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The running pods, and the harmless deploys that replace them. Confined to one thread. */
final class Deployments {
  private static final long STAGING_NANOS = Duration.ofMinutes(2).toNanos();
  private static final long ROLLOUT_NANOS = Duration.ofMinutes(3).toNanos();
  private static final String NAME_LETTERS = "bcdfghjklmnpqrstvwxz2456789";

  /** The pods of one service: the first is in staging, and the others are in production. */
  private static final class Deployment {
    final List<Pod> pods = new ArrayList<>();
    int release;

    /** The pods of the current deploy that have not started, in the order of {@link #pods}. */
    final Deque<Pod> pending = new ArrayDeque<>();

    String version() {
      return "1." + release + ".0";
    }
  }

  private final RandomValues random;
  private final Map<String, List<Node>> nodesByZone;
  private final Map<Service, Deployment> deployments = new LinkedHashMap<>();

  /**
   * Starts one pod per service in staging, one per zone in production, and more for busy services.
   */
  Deployments(Fleet fleet, RandomValues random, long startUnixNanos) {
    this.random = random;
    this.nodesByZone = fleet.nodes().stream().collect(Collectors.groupingBy(Node::zone));
    double podsPerWeight =
        fleet.shape().scaled(2_600)
            / fleet.services().stream().mapToDouble(Deployments::weight).sum();
    for (Service service : fleet.services()) {
      Deployment deployment = new Deployment();
      deployment.release = 10 + random.below(200);
      int zones = Node.ZONES.size();
      int firstZone = random.below(zones);
      int count = 1 + zones + (int) Math.round(podsPerWeight * weight(service));
      for (int i = 0; i < count; i++) {
        Environment environment = i == 0 ? Environment.STAGING : Environment.PRODUCTION;
        deployment.pods.add(
            schedule(
                service,
                environment,
                deployment.version(),
                Node.ZONES.get((firstZone + i) % zones),
                startUnixNanos));
      }
      deployments.put(service, deployment);
    }
  }

  private static double weight(Service service) {
    return Math.pow(service.requestsPerSecond(), 0.7);
  }

  /** Creates a pod on a random node of a zone. */
  Pod schedule(
      Service service, Environment environment, String version, String zone, long startUnixNanos) {
    Node node = random.of(requireNonNull(nodesByZone.get(zone)));
    String name =
        String.join(
            "-",
            service.name(),
            suffix(version.hashCode(), 8),
            suffix(random.hex(8).hashCode(), 5));
    return new Pod(name, service, environment, version, node, startUnixNanos);
  }

  /** A generated part of a name such as {@code cart-7d9f8b6c-x2k4p}. */
  private static String suffix(int hash, int length) {
    StringBuilder text = new StringBuilder();
    for (long rest = Integer.toUnsignedLong(hash);
        text.length() < length;
        rest /= NAME_LETTERS.length()) {
      text.append(NAME_LETTERS.charAt((int) (rest % NAME_LETTERS.length())));
    }
    return text.toString();
  }

  /** Starts a deploy, unless one is in progress: staging now, and production from minute 2 to 5. */
  void deploy(Service service, long nowUnixNanos) {
    Deployment deployment = requireNonNull(deployments.get(service));
    if (!deployment.pending.isEmpty()) {
      return;
    }
    deployment.release++;
    for (int i = 0; i < deployment.pods.size(); i++) {
      Pod old = deployment.pods.get(i);
      long delayNanos =
          i == 0 ? 0 : STAGING_NANOS + ROLLOUT_NANOS * (i - 1) / (deployment.pods.size() - 1);
      deployment.pending.add(
          schedule(
              service,
              old.environment(),
              deployment.version(),
              old.node().zone(),
              nowUnixNanos + delayNanos));
    }
  }

  /** Replaces the pods whose successors have started. */
  void advanceTo(long nowUnixNanos) {
    for (Deployment deployment : deployments.values()) {
      Deque<Pod> pending = deployment.pending;
      while (!pending.isEmpty() && pending.getFirst().startUnixNanos() <= nowUnixNanos) {
        int index = deployment.pods.size() - pending.size();
        deployment.pods.set(index, pending.removeFirst());
      }
    }
  }

  List<Pod> of(Service service, Environment environment) {
    List<Pod> pods = requireNonNull(deployments.get(service)).pods;
    return environment == Environment.STAGING ? pods.subList(0, 1) : pods.subList(1, pods.size());
  }

  Stream<Pod> all() {
    return deployments.values().stream().flatMap(deployment -> deployment.pods.stream());
  }
}
