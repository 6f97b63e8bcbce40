package io.heliograph.base.location;

/** The way in which requests in a location are worse than elsewhere. */
public enum Effect {
  ERRORS,
  LATENCY
}
