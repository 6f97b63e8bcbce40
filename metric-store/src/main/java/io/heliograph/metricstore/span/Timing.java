package io.heliograph.metricstore.span;

/** The ways in which the sums of a step are written. */
enum Timing {
  /** The step has just closed. */
  ON_TIME,
  /** The sums are added to a step that closed earlier; see {@link LateSteps}. */
  LATE,
  /** The sums go to series that only anomaly detection reads; see {@link DelayedStep}. */
  DELAYED
}
