package io.heliograph.detection;

/** A measure of an operation that can be unusual. */
public enum Signal {
  /** Fewer calls than usual, in calls a second. More are never a problem by themselves. */
  TRAFFIC,
  /** More calls that fail, as a share from 0 to 1. */
  ERRORS,
  /** Longer calls, as their typical (geometric mean) duration in seconds. */
  DURATION
}
