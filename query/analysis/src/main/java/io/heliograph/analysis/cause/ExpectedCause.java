package io.heliograph.analysis.cause;

import io.heliograph.base.location.Location;

/**
 * The cause that anomaly detection has found for an incident. With several faults at once, it says
 * which one the analysis is about. It leads the result only if the traces confirm it.
 */
public sealed interface ExpectedCause {
  ExpectedCause NONE = new None();

  /** The strongest evidence leads. */
  record None() implements ExpectedCause {}

  /** A database, queue or external host. */
  record Dependency(String name) implements ExpectedCause {}

  /** A node, zone or other location. */
  record In(Location location) implements ExpectedCause {}
}
