package io.heliograph.analysis.state;

import io.heliograph.api.v1.SubjectState.State;

/**
 * Evidence of an abnormal state in a period. Times are Unix nanoseconds.
 *
 * @param end {@link #ONGOING} while it lasts
 * @param incidentId empty if only the requests show it
 */
record Symptom(State state, String reason, long start, long end, String incidentId) {

  static final long ONGOING = Long.MAX_VALUE;

  Symptom withReason(String other) {
    return new Symptom(state, other, start, end, incidentId);
  }

  boolean isOngoing() {
    return end == ONGOING;
  }

  boolean hasIncident() {
    return !incidentId.isEmpty();
  }
}
