package io.heliograph.demo.fleet;

import java.util.Optional;

/**
 * A fault at its location.
 *
 * @param cause the name of the service, node, zone or database host that an incident should blame
 * @param canary the only faulty pod of that service, if the others are healthy
 * @param slowdown the factor by which the cause's own time grows
 * @param errorRatio the share of the cause's requests that fail with {@code message}
 */
public record Fault(
    FaultKind kind,
    String cause,
    Optional<Pod> canary,
    double slowdown,
    double errorRatio,
    String message) {
  static Fault slow(FaultKind kind, String cause, double slowdown) {
    return new Fault(kind, cause, Optional.empty(), slowdown, 0, "");
  }

  static Fault failing(FaultKind kind, String cause, double errorRatio, String message) {
    return new Fault(kind, cause, Optional.empty(), 1, errorRatio, message);
  }

  boolean affects(Pod pod) {
    return switch (kind) {
      case NODE -> cause.equals(pod.node().name());
      case ZONE -> cause.equals(pod.node().zone());
      case CANARY -> canary.orElseThrow().equals(pod);
      case PAIR, CORE -> cause.equals(pod.service().name());
      case DATABASE -> false;
    };
  }

  boolean affects(Database database) {
    return kind == FaultKind.DATABASE && cause.equals(database.host(Environment.PRODUCTION));
  }
}
