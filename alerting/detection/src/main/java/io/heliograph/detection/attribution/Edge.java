package io.heliograph.detection.attribution;

import io.heliograph.detection.Cause;
import io.heliograph.detection.Finding.Period;

/** The calls from one {@link Node} to another, as the caller measures them. */
final class Edge {

  final Node caller;
  final Node callee;
  final CallHistory calls;

  /** The kind of the callee, or {@link Cause.Kind#QUEUE} for messages. */
  Cause.Kind peer = Cause.Kind.SERVICE;

  long seenUnixSeconds;

  Edge(Node caller, Node callee, CallHistory calls) {
    this.caller = caller;
    this.callee = callee;
    this.calls = calls;
  }

  /** A producer does not wait for its consumer, and so inherits nothing from it. */
  boolean isAwaited() {
    return peer != Cause.Kind.QUEUE || !callee.isService();
  }

  /** Without counts of its own, as in a backtest on files, the callee's requests stand in. */
  Excess excess(Measure measure, Period period) {
    boolean usesCallee = calls.isEmpty() && (isAwaited() || measure == Measure.LOSS);
    return (usesCallee ? callee.requests : calls).excess(measure, period);
  }
}
