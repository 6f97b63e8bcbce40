package io.heliograph.alertingruntime.detection.incident;

import io.heliograph.alertingruntime.incident.Incidents;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.IncidentLabel.Verdict;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.query.detection.IncidentStates;

/**
 * Decides whether a stored incident already accounts for a fault, so that it notifies only once.
 * Times are Unix nanoseconds.
 */
final class StateCoverage {

  private StateCoverage() {}

  /**
   * Whether the incident of a state reports the same fault as a finding of the detector. Findings
   * have no environment, so errors that begin during an incident of staging may be production's.
   */
  static boolean covers(Incident incident, IncidentFinding finding) {
    long latestStart =
        incident.getEnvironment().isEmpty()
            ? IncidentStates.end(incident)
            : incident.getOpenedUnixNano();
    return IncidentStates.isOfState(incident)
        && incident.getFindings(0).getService().equals(finding.getService())
        && IncidentStates.stateOf(incident.getFindings(0)) == IncidentStates.stateOf(finding)
        && finding.getStartUnixNano() <= latestStart
        && (finding.getEndUnixNano() == 0
            || finding.getEndUnixNano() > incident.getStartUnixNano());
  }

  static boolean isAbout(Incident incident, SubjectState state) {
    return Incidents.services(incident).contains(state.getNode().getName())
        && (!IncidentStates.isOfState(incident)
            || incident.getEnvironment().equals(state.getEnvironment()));
  }

  /**
   * If the Collector is down from 02:55 to 03:10, the spans of every job that runs at 03:00 are
   * lost. The silence of all therefore also reports such a job, until its next run is due.
   */
  static boolean reports(Incident incident, SubjectState state, long now) {
    boolean isSilenceOfAll =
        state.getState() == SubjectState.State.STATE_SILENT
            && Incidents.services(incident).contains("");
    long closed = incident.getClosedUnixNano();
    if (closed == 0) {
      return isSilenceOfAll || isAbout(incident, state);
    }
    long due = state.getSinceUnixNano();
    return isSilenceOfAll
        && due >= incident.getStartUnixNano()
        && due <= closed
        && now < closed + state.getPeriodNanos();
  }

  /** A label lasts as long as the state that the user saw, and covers no other state. */
  static boolean accepts(Incident incident, SubjectState state) {
    Verdict verdict = incident.getLabel().getVerdict();
    return (verdict == Verdict.VERDICT_EXPECTED || verdict == Verdict.VERDICT_NOISE)
        && state.getSinceUnixNano() <= acceptedUntil(incident)
        && isAbout(incident, state)
        && incident.getFindingsList().stream()
            .filter(one -> one.getService().equals(state.getNode().getName()))
            .anyMatch(one -> IncidentStates.stateOf(one) == state.getState());
  }

  /** Labelling last week's incident today says nothing about a fault that began yesterday. */
  static long acceptedUntil(Incident incident) {
    return incident.getClosedUnixNano() == 0
        ? Math.max(incident.getLabel().getTimeUnixNano(), incident.getUpdatedUnixNano())
        : Math.max(incident.getClosedUnixNano(), incident.getUpdatedUnixNano());
  }
}
