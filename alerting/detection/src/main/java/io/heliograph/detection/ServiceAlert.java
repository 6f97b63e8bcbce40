package io.heliograph.detection;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A service whose operations were unusual enough.
 *
 * @param closedUnixSeconds 0 while it goes on
 * @param evidence the most there was of it: 1 is worth an alert if the service has no other limit
 * @param findings each operation and signal once, the earliest first
 */
public record ServiceAlert(
    String service,
    long openedUnixSeconds,
    long closedUnixSeconds,
    double evidence,
    List<Finding> findings) {

  public ServiceAlert {
    findings =
        findings.stream().sorted(Comparator.comparingLong(Finding::startUnixSeconds)).toList();
  }

  public boolean isOpen() {
    return closedUnixSeconds == 0;
  }

  /** Whether it is about fewer calls alone. */
  public boolean isLoss() {
    return findings.stream().allMatch(finding -> finding.signal() == Signal.TRAFFIC);
  }

  public ServiceAlert close(long unixSeconds) {
    return new ServiceAlert(service, openedUnixSeconds, unixSeconds, evidence, findings);
  }

  /**
   * The alert updated with new evidence; findings that are no longer unusual keep their last state.
   */
  public ServiceAlert with(double newEvidence, List<Finding> newFindings) {
    List<Finding> all = new ArrayList<>(newFindings);
    for (Finding old : findings) {
      if (newFindings.stream().noneMatch(old::isOfSame)) {
        all.add(old);
      }
    }
    double most = Math.max(evidence, newEvidence);
    return new ServiceAlert(service, openedUnixSeconds, closedUnixSeconds, most, all);
  }
}
