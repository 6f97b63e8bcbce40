package io.heliograph.demo.fleet;

import java.util.List;

/**
 * The parts of a fleet that never change. Immutable.
 *
 * @param services ordered so that callers precede their callees
 * @param sharedDatabases the databases that services of many namespaces use
 */
public record Fleet(
    FleetShape shape, List<Service> services, List<Database> sharedDatabases, List<Node> nodes) {
  public Fleet {
    services = List.copyOf(services);
    sharedDatabases = List.copyOf(sharedDatabases);
    nodes = List.copyOf(nodes);
  }

  /** Builds a fleet. Equal shapes give the same names, calls and rates. */
  public static Fleet of(FleetShape shape) {
    return new FleetBuilder(shape).build();
  }

  /** The expected rate of traces. */
  public double tracesPerSecond() {
    return entries().stream().mapToDouble(entry -> entry.requestsPerSecond).sum();
  }

  /** The operations at which traces start. */
  List<Operation> entries() {
    return services.stream()
        .filter(service -> service.tier == Service.ENTRY_TIER)
        .flatMap(service -> service.operations().stream())
        .toList();
  }
}
