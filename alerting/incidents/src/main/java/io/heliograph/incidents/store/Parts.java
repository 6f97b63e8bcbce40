package io.heliograph.incidents.store;

import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentPart;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts of a stored incident. Each is reported separately, and replaces only its own findings.
 *
 * <p>Example: the detector finds that a database is slow, which opens the incident {@code a1} with
 * the part {@code a1}. A job that fails on that database adds the part {@code states}. A second
 * anomaly {@code b2} proves to have the same cause, and becomes the third part.
 *
 * <p>The content of a report is one part, and has no list. Its ID tells which part it is.
 */
public final class Parts {
  /** The part with the findings of all lasting states and workloads. */
  public static final String STATES = "states";

  /** Begins the ID of an incident that a lasting state has opened. */
  public static final String STATE_ID_PREFIX = "state-";

  private Parts() {}

  /** An alert has none. */
  public static List<IncidentPart> of(Incident incident) {
    if (incident.getPartsCount() > 0 || incident.hasRule() || incident.getId().isEmpty()) {
      return incident.getPartsList();
    }
    return List.of(
        IncidentPart.newBuilder()
            .setId(first(incident))
            .setUpdatedUnixNano(incident.getUpdatedUnixNano())
            .setEndUnixNano(incident.getEndUnixNano())
            .setClosedUnixNano(incident.getClosedUnixNano())
            .build());
  }

  private static String first(Incident incident) {
    return incident.getId().startsWith(STATE_ID_PREFIX) ? STATES : incident.getId();
  }

  public static Optional<IncidentPart> find(Incident incident, String part) {
    return of(incident).stream().filter(one -> one.getId().equals(part)).findAny();
  }

  public static List<IncidentPart> anomalies(Incident incident) {
    return of(incident).stream().filter(one -> !one.getId().equals(STATES)).toList();
  }

  public static List<String> openAnomalies(Incident incident) {
    return anomalies(incident).stream()
        .filter(one -> one.getClosedUnixNano() == 0)
        .map(IncidentPart::getId)
        .toList();
  }

  /** Whether the detector's scores are among the evidence. */
  public static boolean hasAnomaly(Incident incident) {
    return !anomalies(incident).isEmpty();
  }

  /** The ID of a finding's part. */
  public static String of(Incident incident, IncidentFinding finding) {
    return finding.getPart().isEmpty() ? first(incident) : finding.getPart();
  }

  public static Stream<IncidentFinding> findings(Incident incident, String part) {
    return incident.getFindingsList().stream().filter(one -> of(incident, one).equals(part));
  }

  /** Whether the worst finding, and so the summary, is that of a lasting state. */
  public static boolean isLedByState(Incident incident) {
    return incident.getWorstFinding() < incident.getFindingsCount()
        && of(incident, incident.getFindings(incident.getWorstFinding())).equals(STATES);
  }
}
