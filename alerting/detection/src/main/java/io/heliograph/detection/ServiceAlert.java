package io.heliograph.detection;

import java.util.List;

/**
 * An alert for a service with anomalous operations.
 *
 * @param closedUnixSeconds 0 while the alert is open
 * @param evidence the peak evidence; 1 is the default alert threshold
 * @param findings one per operation and signal, the worst first
 */
public record ServiceAlert(
    String service,
    long openedUnixSeconds,
    long closedUnixSeconds,
    double evidence,
    List<Finding> findings) {

  public ServiceAlert {
    findings = findings.stream().sorted(Finding.WORST_FIRST).toList();
  }

  public boolean isOpen() {
    return closedUnixSeconds == 0;
  }

  /** The estimated start of the anomalies of the worst kind. Others may have drifted for longer. */
  public long startUnixSeconds() {
    return findings.stream()
        .filter(one -> one.rank() == findings.getFirst().rank())
        .mapToLong(Finding::startUnixSeconds)
        .min()
        .orElse(openedUnixSeconds);
  }

  public ServiceAlert withOnly(List<Finding> others) {
    return new ServiceAlert(service, openedUnixSeconds, closedUnixSeconds, evidence, others);
  }

  /** Whether all anomalies have ended. The alert stays open for some minutes longer. */
  public boolean isRecovered() {
    return findings.stream().allMatch(Finding::hasEnded);
  }
}
