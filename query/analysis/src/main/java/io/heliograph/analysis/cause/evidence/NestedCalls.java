package io.heliograph.analysis.cause.evidence;

import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of nested client and producer spans is the call. The inner span is, unless it is
 * only a phase of the outer one, such as resolving a name or opening a connection. A phase has no
 * statement and no peer of its own, and no span of its operation reaches a server span.
 */
final class NestedCalls {

  /**
   * @param outer the closest client or producer span above it in the same request
   */
  private record Nested(SpanNode span, @Nullable SpanNode outer, boolean isChild) {}

  private NestedCalls() {}

  /**
   * @param roots those of the range and the baseline, since a callee may be down in one of them
   */
  static void resolve(Compared<SpanNode> roots) {
    List<Nested> nested = new ArrayList<>();
    Deque<Nested> pending = new ArrayDeque<>();
    roots.stream()
        .forEach(root -> {
          pending.push(new Nested(root, null, false));
          collect(pending, nested);
        });
    Set<OperationName> reaching = new HashSet<>();
    for (Nested one : nested) {
      one.span.callee().ifPresent(_ -> reaching.add(one.span.operation()));
    }
    for (Nested one : nested) {
      SpanNode outer = one.outer;
      if (outer != null) {
        if (!reaching.contains(one.span.operation()) && isPhase(one.span, outer)) {
          one.span.markAsNoCall();
        } else if (one.isChild) {
          outer.markAsNoCall();
        }
      }
    }
  }

  private static void collect(Deque<Nested> pending, List<Nested> nested) {
    while (!pending.isEmpty()) {
      Nested next = pending.pop();
      boolean isOutgoing = next.span.isOutgoing();
      if (isOutgoing && next.outer != null) {
        nested.add(next);
      }
      for (SpanNode child : next.span.children) {
        next.span.passAbandonmentTo(child);
        SpanNode outer = child.isEntry() ? null : isOutgoing ? next.span : next.outer;
        pending.push(new Nested(child, outer, isOutgoing));
      }
    }
  }

  private static boolean isPhase(SpanNode inner, SpanNode outer) {
    GraphNode peer = inner.type().peer();
    GraphNode outerPeer = outer.type().peer();
    return inner.statement().isEmpty()
        && (peer.equals(GraphNode.NONE) || peer.equals(outerPeer))
        && (outer.callee().isPresent() || !outerPeer.equals(GraphNode.NONE));
  }
}
