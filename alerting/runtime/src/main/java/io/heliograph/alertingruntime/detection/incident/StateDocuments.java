package io.heliograph.alertingruntime.detection.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.api.v1.DetectedSignal;
import io.heliograph.api.v1.Incident;
import io.heliograph.api.v1.IncidentFinding;
import io.heliograph.api.v1.StateFigures;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.detection.detector.Detector;
import io.heliograph.query.detection.IncidentStates;
import java.time.Duration;

/** Builds the versions of the incident that reports a state. Times are Unix nanoseconds. */
final class StateDocuments {

  /** Each update of the figures is a new version of the document. */
  private static final long REFRESH_NANOS = Duration.ofMinutes(10).toNanos();

  private StateDocuments() {}

  static Incident opened(SubjectState state, long now) {
    String subject = state.getNode().getName() + "\n" + state.getEnvironment() + "\n" + now;
    String hash = Hashing.sha256().hashString(subject, UTF_8).toString();
    Incident incident =
        Incident.newBuilder()
            .setId(IncidentStates.STATE_ID_PREFIX + hash.substring(0, 16))
            .setEnvironment(state.getEnvironment())
            .setStartUnixNano(state.getSinceUnixNano())
            .setOpenedUnixNano(now)
            .build();
    return described(incident, state, now);
  }

  static Incident continued(Incident incident, SubjectState state, long now) {
    boolean isCurrent =
        incident.getEndUnixNano() == 0
            && incident.getFindings(0).getSignal() == signal(state)
            && now - incident.getUpdatedUnixNano() < REFRESH_NANOS;
    return isCurrent ? incident : described(incident, state, now);
  }

  /** As with the detector's incidents, a relapse within five minutes continues it. */
  static Incident ended(Incident incident, long now) {
    Incident.Builder ended = incident.toBuilder();
    if (incident.getEndUnixNano() == 0) {
      ended.setEndUnixNano(now).setUpdatedUnixNano(now).getFindingsBuilder(0).setEndUnixNano(now);
    } else if (now - incident.getEndUnixNano() >= Detector.RESOLVE_DELAY.toNanos()) {
      ended.setClosedUnixNano(now).setUpdatedUnixNano(now);
    }
    return ended.build();
  }

  private static Incident described(Incident incident, SubjectState state, long now) {
    String service = state.getNode().getName();
    String place = state.getEnvironment().isEmpty() ? "" : " in " + state.getEnvironment();
    double usual = value(state, state.getBaseline());
    StateFigures current = state.getCurrent();
    long windowNanos = state.getWindow().getEndUnixNano() - state.getWindow().getStartUnixNano();
    return incident.toBuilder()
        .setSummary(service + place + ": " + state.getReason())
        .setUpdatedUnixNano(now)
        .clearEndUnixNano()
        .clearFindings()
        .addFindings(
            IncidentFinding.newBuilder()
                .setService(service)
                .setSignal(signal(state))
                .setSeen(value(state, current))
                .setUsualLow(usual)
                .setUsualHigh(usual)
                .setCallCount(Math.round(current.getRequestsPerSecond() * windowNanos / 1e9))
                .setStartUnixNano(incident.getStartUnixNano()))
        .build();
  }

  private static DetectedSignal signal(SubjectState state) {
    return switch (state.getState()) {
      case STATE_FAILING -> DetectedSignal.DETECTED_SIGNAL_ERRORS;
      case STATE_SLOW -> DetectedSignal.DETECTED_SIGNAL_DURATION;
      default -> DetectedSignal.DETECTED_SIGNAL_TRAFFIC;
    };
  }

  private static double value(SubjectState state, StateFigures figures) {
    return switch (state.getState()) {
      case STATE_FAILING -> figures.getErrorRatio();
      case STATE_SLOW -> figures.getP50Nanos() / 1e9;
      default -> figures.getRequestsPerSecond();
    };
  }
}
