package io.heliograph.detection;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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

  /** Whether all findings are drops in traffic. */
  public boolean isLoss() {
    return findings.stream().allMatch(Finding::isLoss);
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

  /**
   * Returns a closed copy.
   *
   * @param endUnixSeconds the latest time at which the anomalies can have ended
   */
  public ServiceAlert close(long unixSeconds, long endUnixSeconds) {
    List<Finding> ended = findings.stream().map(one -> endedBy(one, endUnixSeconds)).toList();
    return new ServiceAlert(service, openedUnixSeconds, unixSeconds, evidence, ended);
  }

  private static Finding endedBy(Finding finding, long unixSeconds) {
    boolean hasEnded = finding.hasEnded() && finding.endUnixSeconds() <= unixSeconds;
    return hasEnded ? finding : finding.ended(unixSeconds);
  }

  /**
   * Returns a copy with the current evidence and findings. A finding keeps the version that it
   * first named. Earlier findings that are absent, because their operation was removed, end now.
   */
  public ServiceAlert with(long unixSeconds, double newEvidence, List<Finding> current) {
    record Key(Operation operation, DetectionSignal signal) {}
    Map<Key, Finding> all = new LinkedHashMap<>();
    findings.forEach(
        old -> all.put(new Key(old.operation(), old.signal()), endedBy(old, unixSeconds)));
    for (Finding finding : current) {
      all.merge(
          new Key(finding.operation(), finding.signal()),
          finding,
          (old, next) ->
              old.version().isEmpty() ? next : next.since(old.version(), old.versionUnixSeconds()));
    }
    double peakEvidence = Math.max(evidence, newEvidence);
    return new ServiceAlert(
        service, openedUnixSeconds, closedUnixSeconds, peakEvidence, List.copyOf(all.values()));
  }
}
