package io.heliograph.analysis.cause.evidence;

import io.heliograph.tracestore.red.GraphNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Determines the target of calls. A call that reached no server span is attributed to the service
 * that handled all other such calls, so that a service that is down can be a suspect. Immutable.
 */
final class CallTargets {

  private record CallSite(OperationName operation, GraphNode peer) {
    static CallSite of(SpanNode call) {
      return new CallSite(call.operation(), call.type().peer());
    }
  }

  /** {@link GraphNode#NONE} if several services handled them. */
  private final Map<CallSite, GraphNode> callees = new HashMap<>();

  CallTargets(Compared<SpanNode> calls) {
    calls.now().forEach(this::learn);
    calls.before().forEach(this::learn);
  }

  private void learn(SpanNode call) {
    callee(call)
        .ifPresent(callee ->
            callees.merge(
                CallSite.of(call),
                callee,
                (one, other) -> one.equals(other) ? one : GraphNode.NONE));
  }

  private static Optional<GraphNode> callee(SpanNode call) {
    return call.callee().map(entry -> Clue.service(entry.service()));
  }

  /** The service that handles a call, else the peer that it names, else the caller itself. */
  GraphNode of(SpanNode call) {
    return callee(call)
        .or(() -> known(callees.getOrDefault(CallSite.of(call), GraphNode.NONE)))
        .orElseGet(() -> peer(call));
  }

  /** The peer that a call names, else the caller itself. */
  static GraphNode peer(SpanNode call) {
    return known(call.type().peer()).orElseGet(() -> Clue.service(call.service()));
  }

  private static Optional<GraphNode> known(GraphNode node) {
    return Optional.of(node).filter(some -> !some.equals(GraphNode.NONE));
  }
}
