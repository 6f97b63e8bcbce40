package io.heliograph.detection;

import java.util.List;

/**
 * The alerts of services that call each other.
 *
 * @param id the same whenever the same steps are replayed
 * @param openedUnixSeconds when it was noticed
 * @param closedUnixSeconds 0 while one of the alerts is open
 * @param alerts of the services, the one where it began first; at least one
 */
public record Incident(
    String id, long openedUnixSeconds, long closedUnixSeconds, List<ServiceAlert> alerts) {

  public Incident {
    alerts = List.copyOf(alerts);
  }

  /** The service where it began. */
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

  /** When it began, as far as the data tell. */
  public long startUnixSeconds() {
    return findings().stream().mapToLong(Finding::startUnixSeconds).min().orElse(openedUnixSeconds);
  }
}
