package io.heliograph.demo.fleet;

/**
 * The size of a fleet. The numbers of namespaces, nodes, pods and deploys follow from the number of
 * services: 600 services have 30 namespaces, 300 nodes, 5,000 pods and 80 deploys per hour.
 *
 * @param seed chooses the calls, the traffic and the locations of faults
 */
public record FleetShape(long seed, int services, double spansPerSecond) {
  public static final int SERVICES_MIN = 60;
  public static final int SERVICES_MAX = 600;
  public static final int SERVICES_PER_NAMESPACE = 20;

  public FleetShape {
    if (services < SERVICES_MIN
        || services > SERVICES_MAX
        || services % SERVICES_PER_NAMESPACE != 0) {
      throw new IllegalArgumentException(
          "%d services (expected: a multiple of %d from %d to %d)"
              .formatted(services, SERVICES_PER_NAMESPACE, SERVICES_MIN, SERVICES_MAX));
    }
    if (!(spansPerSecond > 0)) {
      throw new IllegalArgumentException(spansPerSecond + " spans per second (expected: above 0)");
    }
  }

  /** The default traffic per service: 600 services send two million spans per hour. */
  public static FleetShape of(long seed, int services) {
    return new FleetShape(seed, services, 555.0 * services / SERVICES_MAX);
  }

  /** Scales a count of the largest fleet to this one. */
  int scaled(int count) {
    return Math.ceilDiv(count * services, SERVICES_MAX);
  }
}
