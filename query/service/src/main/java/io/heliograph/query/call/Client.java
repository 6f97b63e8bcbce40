package io.heliograph.query.call;

/** The caller that waits for an answer, and may go away before it comes. Thread-safe. */
interface Client {

  boolean isCancelled();

  /** Has {@code action} run when the client goes away, at once if it has; in place of the last. */
  void onCancel(Runnable action);
}
