package io.heliograph.cli.backtest;

import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.detection.Finding;
import io.heliograph.detection.Incident;
import java.util.List;
import java.util.Locale;

/**
 * An incident of a replay with its root cause.
 *
 * @param suspects the most likely first; empty if the spans of all services are missing
 * @param evidence the evidence for the first suspect
 */
record ReplayedCause(Incident incident, Source source, List<String> suspects, String evidence) {

  /** The method that named the suspects. */
  enum Source {
    ANALYSIS,
    WEAK_ANALYSIS,
    DETECTOR;

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Requires at least one suspect. */
  static ReplayedCause ofAnalysis(Incident incident, RootCause cause) {
    return new ReplayedCause(
        incident,
        cause.getWeak() ? Source.WEAK_ANALYSIS : Source.ANALYSIS,
        cause.getSuspectsList().stream().map(Suspect::getService).toList(),
        cause.getSuspects(0).getEvidence());
  }

  /** The service where the detector saw the incident start, with its worst symptom. */
  static ReplayedCause ofDetector(Incident incident) {
    if (incident.root().isEmpty()) {
      return new ReplayedCause(
          incident, Source.DETECTOR, List.of(), "spans of all services are missing");
    }
    return new ReplayedCause(
        incident,
        Source.DETECTOR,
        List.of(incident.root()),
        incident.findings().stream().findFirst().map(ReplayedCause::symptom).orElse(""));
  }

  /** The first suspect; empty if there is none. */
  String service() {
    return suspects.isEmpty() ? "" : suspects.getFirst();
  }

  /** Such as "errors: Charge". */
  private static String symptom(Finding finding) {
    String signal = finding.signal().name().toLowerCase(Locale.ROOT);
    return (finding.operation().role().kind() + " " + signal).strip()
        + ": "
        + finding.operation().name();
  }
}
