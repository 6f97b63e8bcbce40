package io.heliograph.analysis.cause.evidence;

import io.heliograph.api.v1.Evidence;
import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds calls after which requests now end, although they used to make more calls. The target may
 * have returned a wrong result or an error that no span reports.
 */
final class EarlyEndClues {

  private record Call(SpanNode span, OperationName request, GraphNode target, boolean isLast) {}

  private EarlyEndClues() {}

  static List<Clue> find(Compared<ServiceRequest> requests, CallTargets targets) {
    List<Clue> clues = new ArrayList<>();
    requests
        .flatMap(request -> calls(request, targets))
        .filter(call -> !call.target.equals(Clue.service(call.request.service())))
        .groupBy(call -> List.of(call.request, call.target, call.span.type().name()))
        .values()
        .forEach(calls -> compare(calls, clues));
    return clues.stream().map(clue -> confirmed(clue, clues)).toList();
  }

  /**
   * One caller's early end may be its own fault, so half of the strength comes from a second
   * caller.
   */
  private static Clue confirmed(Clue end, List<Clue> all) {
    double second =
        all.stream()
            .filter(other ->
                other.suspect().equals(end.suspect()) && !other.observer().equals(end.observer()))
            .mapToDouble(Clue::strength)
            .max()
            .orElse(0);
    return end.withStrength((end.strength() + Math.min(end.strength(), second)) / 2);
  }

  private static List<Call> calls(ServiceRequest request, CallTargets targets) {
    long lastStart =
        request.calls().stream().mapToLong(call -> call.span.startUnixNanos()).max().orElse(0);
    return request.calls().stream()
        .map(call ->
            new Call(
                call,
                request.entry().operation(),
                targets.of(call),
                call.span.startUnixNanos() == lastStart))
        .toList();
  }

  private static void compare(Compared<Call> calls, List<Clue> clues) {
    ShareShift shift = ShareShift.of(calls, Call::span, Call::isLast);
    double strength =
        Math.max(0, shift.now().value() - shift.before().value())
            * Clue.strength(shift.deviations());
    if (strength > 0) {
      Call first = calls.now().getFirst();
      String text =
          "%s of %s makes no further call after calling %s, in %s"
              .formatted(
                  Wording.quoted(first.request.name()),
                  first.request.service(),
                  first.target.name(),
                  Wording.shares(shift, "call"));
      clues.add(
          Clue.ofSpans(
                  first.request,
                  strength,
                  Clue.text(
                      Evidence.Kind.KIND_EARLY_END,
                      text,
                      "%s of %s ends early after calling it"
                          .formatted(Wording.brief(first.request.name()), first.request.service())),
                  Affected.of(calls.now(), Call::span, Call::isLast))
              .against(first.target));
    }
  }
}
