package io.heliograph.demo.fleet;

/** The destination of a call. */
public sealed interface Target permits Operation, Statement {
  /** The name of the caller's span. */
  String callName();
}
