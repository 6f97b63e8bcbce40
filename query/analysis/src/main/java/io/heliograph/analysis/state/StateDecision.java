package io.heliograph.analysis.state;

import io.heliograph.analysis.schedule.Timetable;
import io.heliograph.api.v1.StateFigures;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.api.v1.SubjectState.Expectation;
import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.file.HumanUnits;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Combines the kinds of a subject's work into its {@link OwnState}.
 *
 * <p>A service can have several kinds of work, such as requests and an hourly job, and they can
 * disagree. Healthy requests must not hide a failing job, and a job that rarely runs must not make
 * a busy service idle. So one kind decides, the first in this order: an ongoing symptom (silent,
 * failing, slow), bad spans that are too few to prove a fault, a recent recovery, normal work, work
 * without a baseline, and no work. Between equals, the kind with more spans decides. The symptoms
 * of incidents and alerts are then added to its own, and the most urgent ongoing one is the state.
 *
 * <p>Example: a service has 100 healthy requests per minute and an hourly job.
 *
 * <pre>
 * Event                           Deciding work  State
 * The job's runs succeed.         requests       normal
 * One run fails.                  job            unknown: the last run failed
 * An alert rule fires too.        job            alerting
 * Three runs have failed.         job            failing
 * The requests stop for 2 min.    requests       silent
 * </pre>
 *
 * <p>If the latest spans could not all be read, their absence proves nothing. Work that would be
 * silent or idle is then unknown. Immutable.
 */
final class StateDecision {

  /** One kind of work, and its own symptom. */
  private record Part(RequestHistory history, Optional<Symptom> symptom) {

    Expectation expectation() {
      return symptom
          .filter(one -> one.state() == State.STATE_SILENT)
          .flatMap(_ -> history.pause().due())
          .map(Timetable.Due::expectation)
          .orElse(Expectation.EXPECTATION_UNSPECIFIED);
    }

    /** Lower for the part that says more about the subject. */
    int rank() {
      boolean isEvidence = history.kind().isEvidence();
      if (symptom.filter(Symptom::isOngoing).isPresent()) {
        // A silence that does not notify must not hide a fault that does.
        return switch (expectation()) {
          case EXPECTATION_STATED -> 0;
          case EXPECTATION_ASSUMED -> 4;
          default -> symptom.get().state().getNumber();
        };
      }
      if (history.isIdle() || !(isEvidence || symptom.isPresent())) {
        return isEvidence ? 9 : 10;
      }
      return history.doubt().isPresent()
          ? 5
          : symptom.isPresent() ? 6 : history.hasBaseline() ? 7 : 8;
    }
  }

  private final List<RequestHistory> all;

  /** The deciding one is first. */
  private final List<Part> parts;

  private final boolean isComplete;

  /**
   * @param histories one for each kind of the subject's work; at least one
   * @param isComplete whether all work could be read; otherwise its absence means nothing
   * @param acceptedAt when someone last accepted the subject's state; 0 if nobody has
   */
  StateDecision(List<RequestHistory> histories, boolean isComplete, long acceptedAt) {
    this.all = histories.stream().map(one -> one.accepted(acceptedAt)).toList();
    this.isComplete = isComplete;
    this.parts =
        all.stream()
            .map(history ->
                new Part(
                    history,
                    history
                        .symptom()
                        .filter(one ->
                            one.state() != State.STATE_SILENT
                                || (isComplete && one.start() > acceptedAt))))
            .sorted(
                Comparator.comparingInt(Part::rank)
                    .thenComparingDouble(one -> -one.history.samples()))
            .toList();
  }

  /**
   * @param result has the subject's names
   */
  OwnState state(SubjectState.Builder result) {
    Map<List<Object>, SubjectState> faults = new LinkedHashMap<>();
    for (Part part : parts) {
      if (part.symptom.filter(Symptom::isOngoing).isPresent()) {
        SpanKind kind =
            part.history.kind().isConsuming()
                ? SpanKind.SPAN_KIND_CONSUMER
                : SpanKind.SPAN_KIND_UNSPECIFIED;
        faults.computeIfAbsent(
            List.of(kind, part.history.job()),
            _ ->
                state(part, result.clone(), List.of())
                    .with(List.of())
                    .setOperation(part.history.job())
                    .setKind(kind)
                    .build());
      }
    }
    return state(parts.getFirst(), result, List.copyOf(faults.values()));
  }

  private OwnState state(Part deciding, SubjectState.Builder result, List<SubjectState> faults) {
    RequestHistory history = deciding.history;

    boolean isIdle = deciding.rank() >= 9;

    if (isIdle && !isComplete) {
      result.setState(State.STATE_UNKNOWN).setReason("the latest requests could not be read");
    } else if (isIdle) {
      String closure = history.pause().isClosed() ? ", during a closure of the calendar" : "";
      result.setState(State.STATE_IDLE).setReason(history.pauseText() + closure);
    } else if (history.doubt().isPresent()) {
      result.setState(State.STATE_UNKNOWN).setReason(history.doubt().orElseThrow());

    } else if (history.hasBaseline()) {
      result.setState(State.STATE_NORMAL);
    } else {
      result.setState(State.STATE_UNKNOWN).setReason("no baseline yet");
    }
    return new OwnState(
        withFigures(deciding, result, isIdle).build(),
        deciding.symptom,
        !isIdle && history.doubt().isEmpty(),
        history.latestWork(),
        faults);
  }

  private SubjectState.Builder withFigures(
      Part deciding, SubjectState.Builder result, boolean hasNoWork) {
    RequestHistory history = deciding.history;
    Requests latest = history.current();
    Requests current =
        hasNoWork ? Requests.none(latest.end() - WorkSteps.MINUTE, latest.end()) : latest;
    StateFigures.Builder figures = figures(current);
    if (!hasNoWork) {
      long count = figures.getStoredSpanCount();
      result.setEvidence(
          "%d %s in the last %s"
              .formatted(count, history.kind().noun(count), HumanUnits.period(current.nanos())));
      if (deciding.symptom.filter(Symptom::isOngoing).isEmpty()) {
        addOtherWork(figures);
      }
    }
    if (deciding.symptom.filter(Symptom::isOngoing).isPresent()) {
      result.setChancePerDay(history.chancePerDay()).setExpectation(deciding.expectation());
    }
    result
        .setCurrent(figures)
        .setPeriodNanos(history.pause().interval())
        .getWindowBuilder()
        .setStartUnixNano(current.start())
        .setEndUnixNano(current.end());
    return history.hasBaseline() ? result.setBaseline(figures(history.baseline())) : result;
  }

  /** Without a fault in one kind of work, the rate and the errors are those of all kinds. */
  private void addOtherWork(StateFigures.Builder figures) {
    List<Requests> active =
        all.stream()
            .filter(one -> one.kind().isEvidence() && !one.isIdle())
            .map(RequestHistory::current)
            .toList();
    if (active.size() > 1) {
      double rate = active.stream().mapToDouble(Requests::perSecond).sum();
      double errors =
          active.stream().mapToDouble(one -> one.perSecond() * one.errors().ratio()).sum();
      figures.setRequestsPerSecond(rate).setErrorRatio(errors / rate);
    }
  }

  private static StateFigures.Builder figures(Requests requests) {
    return StateFigures.newBuilder()
        .setRequestsPerSecond(requests.perSecond())
        .setErrorRatio(requests.errors().ratio())
        .setP50Nanos(requests.median())
        .setP99Nanos(requests.durations().quantile(0.99))
        .setStoredSpanCount(Math.round(requests.samples()));
  }
}
