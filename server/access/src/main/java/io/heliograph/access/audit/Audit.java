package io.heliograph.access.audit;

import java.util.concurrent.CompletableFuture;

/** Receives audit events. Thread-safe, and never blocks. */
@FunctionalInterface
public interface Audit {

  /** Discards all events. */
  Audit NONE = event -> CompletableFuture.completedFuture(true);

  /**
   * Completes with true once the event is durable or filtered out, and with false if it is lost.
   */
  CompletableFuture<Boolean> record(AuditEvent event);

  /** Records an event without waiting for the result. */
  default void note(AuditEvent event) {
    var _ = record(event);
  }
}
