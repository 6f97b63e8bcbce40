package io.heliograph.demo.fleet;

/** A deployment environment. Staging gets 3 % of the traces, and no faults. */
public enum Environment {
  PRODUCTION,
  STAGING;

  /** The value of {@code deployment.environment.name}. */
  public String label() {
    return this == PRODUCTION ? "production" : "staging";
  }
}
