package io.heliograph.analysis.state;

import io.heliograph.api.v1.StateFigures;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.State;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Combines the symptoms of a subject into its state. */
final class StateDecision {

  private StateDecision() {}

  /**
   * @param reported the symptoms of incidents and alerts
   * @param isComplete whether all requests could be read; otherwise their absence means nothing
   */
  static SubjectState.Builder of(
      RequestHistory history, List<Symptom> reported, boolean isComplete) {
    Optional<Symptom> measured =
        history.symptom().filter(one -> isComplete || one.state() != State.STATE_SILENT);
    List<Symptom> all = Stream.concat(measured.stream(), reported.stream()).toList();
    List<Symptom> ongoing = all.stream().filter(Symptom::isOngoing).toList();
    Comparison latest = history.latest();
    SubjectState.Builder result = SubjectState.newBuilder();
    if (!ongoing.isEmpty()) {
      setAbnormal(result, ongoing);
    } else if (latest.current().count() == 0) {
      result
          .setState(isComplete ? State.STATE_IDLE : State.STATE_UNKNOWN)
          .setReason(isComplete ? history.pauseText() : "the latest requests could not be read");
    } else if (!all.isEmpty()) {
      result.setState(State.STATE_RECOVERED).setSinceUnixNano(history.resumedAfter(recovery(all)));
    } else if (latest.hasBaseline()) {
      result.setState(State.STATE_NORMAL);
    } else {
      result.setState(State.STATE_UNKNOWN).setReason("no baseline yet");
    }
    return withFigures(result, latest);
  }

  /** The requests have the most recent figures, and an incident has the most exact start. */
  private static void setAbnormal(SubjectState.Builder result, List<Symptom> ongoing) {
    Symptom worst = Collections.min(ongoing, Comparator.comparing(Symptom::state));
    List<Symptom> reported = ongoing.stream().filter(Symptom::hasIncident).toList();
    result
        .setState(worst.state())
        .setReason(worst.reason())
        .setSinceUnixNano(
            reported.stream()
                .filter(one -> one.state() == worst.state())
                .mapToLong(Symptom::start)
                .min()
                .orElse(worst.start()))
        .addAllIncidentIds(reported.stream().map(Symptom::incidentId).distinct().sorted().toList());
  }

  /**
   * The last end of a symptom. That of an incident wins unless the requests show a later minute.
   */
  private static long recovery(List<Symptom> ended) {
    return Collections.max(
            ended,
            Comparator.comparingLong(
                one -> one.end() + (one.hasIncident() ? RequestHistory.MINUTE : 0)))
        .end();
  }

  private static SubjectState.Builder withFigures(SubjectState.Builder result, Comparison latest) {
    Requests current = latest.current();
    if (result.getState() == State.STATE_SILENT) {
      current = Requests.none(current.end() - RequestHistory.MINUTE, current.end());
    }
    result
        .setCurrent(figures(current))
        .getWindowBuilder()
        .setStartUnixNano(current.start())
        .setEndUnixNano(current.end());
    return latest.hasBaseline() ? result.setBaseline(figures(latest.baseline())) : result;
  }

  private static StateFigures figures(Requests requests) {
    return StateFigures.newBuilder()
        .setRequestsPerSecond(requests.perSecond())
        .setErrorRatio(requests.errorRatio())
        .setP50Nanos(Math.round(requests.p50()))
        .setP99Nanos(Math.round(requests.p99()))
        .build();
  }
}
