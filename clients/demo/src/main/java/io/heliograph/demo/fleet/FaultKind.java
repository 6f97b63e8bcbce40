package io.heliograph.demo.fleet;

import java.util.Locale;

/** The faults that a simulation can inject. All are in production. */
public enum FaultKind {
  /** A busy node has no spare CPU, and its pods are 30 times slower. */
  NODE,
  /** A quarter of the requests in one zone fail. */
  ZONE,
  /** A shared database is 40 times slower. */
  DATABASE,
  /** A pod with a new version gets a tenth of a service's requests, and fails 80 % of them. */
  CANARY,
  /** Two faults at once: one service fails 40 % of its requests, and another is 30 times slower. */
  PAIR,
  /** A service with many callers fails 60 % of its requests. */
  CORE;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
