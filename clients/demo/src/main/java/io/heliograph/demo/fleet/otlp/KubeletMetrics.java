package io.heliograph.demo.fleet.otlp;

import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.Node;
import io.heliograph.demo.fleet.Pod;
import io.heliograph.demo.simulation.RandomValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the CPU and memory usage of nodes and their pods. Confined to one thread. */
record KubeletMetrics(RequestWriter out, RandomValues random, FleetSimulation simulation) {
  private static final int INTERVALS_PER_SCRAPE =
      (int) Duration.ofMinutes(1).dividedBy(FleetSimulation.INTERVAL);
  private static final double SATURATED_CORES = Node.CORES - 0.2;
  private static final int PAGE_BYTES = 4096;

  /** Writes a twelfth of the nodes, so that each reports once per minute. */
  void write() {
    Map<Node, List<Pod>> pods =
        simulation.pods().stream().collect(Collectors.groupingBy(Pod::node));
    List<Node> nodes = simulation.fleet().nodes();
    int first =
        Math.floorMod(
            simulation.nowUnixNanos() / FleetSimulation.INTERVAL.toNanos(), INTERVALS_PER_SCRAPE);
    for (int i = first; i < nodes.size(); i += INTERVALS_PER_SCRAPE) {
      scrape(nodes.get(i), pods.getOrDefault(nodes.get(i), List.of()));
    }
  }

  private void scrape(Node node, List<Pod> pods) {
    double cores = 0;
    double bytes = 0;
    for (Pod pod : pods) {
      double podCores = random.logNormal(0.5, 0.15);
      double podBytes = PAGE_BYTES * Math.rint(random.logNormal(1e5, 0.02));
      out.resource(() -> out.describePod(pod), () -> usage("k8s.pod", podCores, podBytes));
      cores += podCores;
      bytes += podBytes;
    }
    boolean isSaturated =
        simulation.faults().stream().anyMatch(fault -> fault.cause().equals(node.name()));
    writeNode(node, isSaturated ? SATURATED_CORES : cores, bytes);
  }

  private void writeNode(Node node, double cores, double bytes) {
    out.resource(
        () -> out.describeNode(node),
        () -> {
          usage("k8s.node", cores, bytes);
          gauge("k8s.node.cpu.allocatable", "{cpu}", Node.CORES);
        });
  }

  private void usage(String prefix, double cores, double bytes) {
    gauge(prefix + ".cpu.usage", "{cpu}", cores);
    gauge(prefix + ".memory.working_set", "By", bytes);
  }

  private void gauge(String name, String unit, double value) {
    out.gauge(name, unit, simulation.nowUnixNanos(), value);
  }
}
