package io.heliograph.detection;

import java.util.List;

/**
 * The alerts of services that call each other.
 *
 * @param id stable when the same steps are replayed
 * @param openedUnixSeconds when the incident was detected
 * @param closedUnixSeconds 0 while any alert is open
 * @param alerts the services' alerts, the root service's first; at least one
 */
public record Incident(
    String id, long openedUnixSeconds, long closedUnixSeconds, List<ServiceAlert> alerts) {

  public Incident {
    alerts = List.copyOf(alerts);
  }

  /** The service where the incident began. */
  public String root() {
    return alerts.getFirst().service();
  }

  public boolean isOpen() {
    return closedUnixSeconds == 0;
  }

  /** The findings, the root's first. */
  public List<Finding> findings() {
    return alerts.stream().flatMap(alert -> alert.findings().stream()).toList();
  }

  /** The estimated start of the incident. */
  public long startUnixSeconds() {
    return findings().stream().mapToLong(Finding::startUnixSeconds).min().orElse(openedUnixSeconds);
  }
}
