package io.heliograph.access.audit;

import java.util.concurrent.CompletableFuture;

/** Takes the events of the audit log. Thread-safe, and never blocks. */
@FunctionalInterface
public interface Audit {

  /** Keeps nothing. */
  Audit NONE = event -> CompletableFuture.completedFuture(true);

  /** Completes with true once the event is durable or not wanted, with false if it is lost. */
  CompletableFuture<Boolean> record(AuditEvent event);

  /** Records an event that nobody waits for. */
  default void note(AuditEvent event) {
    var _ = record(event);
  }
}
