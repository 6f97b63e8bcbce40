package io.heliograph.analysis.cause.evidence;

import io.heliograph.api.v1.Evidence;
import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds changes that lie between a caller and its target: time outside the server span, failures
 * that the target does not report, and calls that do not arrive.
 */
final class CallClues {

  /** Spans that have not been exported yet make a few of the latest calls look unanswered. */
  private static final double MISSING_SERVER_SPAN_SHARE_MIN = 0.5;

  private record Route(OperationName operation, GraphNode target) {
    GraphNode caller() {
      return Clue.service(operation.service());
    }

    String text() {
      String calls = Wording.quoted(operation.name()) + " from " + operation.service();
      return caller().equals(target) ? calls : calls + " to " + target.name();
    }
  }

  private final EdgeBlame times = new EdgeBlame();
  private final EdgeBlame failures = new EdgeBlame();
  private final List<Clue> clues = new ArrayList<>();

  private CallClues() {}

  static List<Clue> find(Compared<SpanNode> calls, CallTargets targets) {
    CallClues found = new CallClues();
    calls
        .groupBy(call -> new Route(call.operation(), targets.of(call)))
        .forEach((route, routeCalls) -> found.addMissingServerSpans(route, routeCalls));
    // A producer waits for its broker, not for the consumer.
    calls
        .groupBy(call ->
            new Route(
                call.operation(), call.isProducer() ? CallTargets.peer(call) : targets.of(call)))
        .forEach((route, routeCalls) -> {
          found.addFailures(route, routeCalls);
          routeCalls
              .groupBy(CallClues::hasServerSpan)
              .forEach((hasServerSpan, group) -> found.addTimes(route, hasServerSpan, group));
        });
    found.clues.addAll(found.times.blamed());
    found.clues.addAll(found.failures.blamed());
    return found.clues;
  }

  private static boolean hasServerSpan(SpanNode call) {
    return !call.isProducer() && call.callee().isPresent();
  }

  private void addTimes(Route route, boolean hasServerSpan, Compared<SpanNode> calls) {
    if (calls.hasBoth()) {
      TimingShift shift = TimingShift.of(calls.map(call -> new Timing(call, transitNanos(call))));
      String subject =
          hasServerSpan ? "The time between client and server spans of " : "The duration of ";
      times.add(
          route.caller(),
          route.target(),
          calls,
          Clue.strength(shift.deviations()),
          () ->
              clue(
                  route,
                  Evidence.Kind.KIND_CALL_TIME,
                  subject + route.text() + " " + shift.text(),
                  shift.affected()));
    }
  }

  /** Subtracts durations, not timestamps, so the offset between two clocks has no effect. */
  private static long transitNanos(SpanNode call) {
    long nanos = call.span.durationNanos();
    for (SpanNode child : call.children) {
      nanos -=
          child.isEntry() && !call.isProducer() ? Math.min(nanos, child.span.durationNanos()) : 0;
    }
    return nanos;
  }

  private void addFailures(Route route, Compared<SpanNode> calls) {
    if (calls.hasBoth()) {
      ShareShift shift = ShareShift.of(calls, call -> call, CallClues::failsInTransit);
      failures.add(
          route.caller(),
          route.target(),
          calls,
          Clue.strength(shift.deviations()),
          () ->
              clue(
                  route,
                  Evidence.Kind.KIND_FAILURE,
                  route.text()
                      + " fails in "
                      + Wording.shares(shift, "call")
                      + FailureClues.commonException(calls.now().stream()),
                  Affected.of(calls.now(), call -> call, CallClues::failsInTransit)));
    }
  }

  /** Whether a call failed, and no span of the target shows a response. */
  private static boolean failsInTransit(SpanNode call) {
    return call.type().isFailed()
        && call.callee()
            .map(callee ->
                !callee.type().isFailed()
                    && callee.span.durationNanos() >= call.span.durationNanos())
            .orElse(true);
  }

  private void addMissingServerSpans(Route route, Compared<SpanNode> calls) {
    ShareShift shift = ShareShift.of(calls, call -> call, call -> call.callee().isEmpty());
    double strength = Clue.strength(shift.deviations());
    if (strength > 0
        && shift.now().value() - shift.before().value() >= MISSING_SERVER_SPAN_SHARE_MIN
        && route.target().isService()
        && !route.target().equals(route.caller())) {
      String text =
          route.text() + " has no span from the callee in " + Wording.shares(shift, "call");
      Affected affected = Affected.of(calls.now(), call -> call, call -> call.callee().isEmpty());
      clues.add(clue(route, Evidence.Kind.KIND_SILENCE, text, affected).withStrength(strength));
    }
  }

  private static Clue clue(Route route, Evidence.Kind kind, String text, Affected affected) {
    return Clue.ofSpans(route.operation(), 0, Clue.evidence(kind, text), affected)
        .against(route.target());
  }
}
