package io.heliograph.query.call;

/** The caller that waits for a response, and may disconnect before it arrives. Thread-safe. */
interface Client {

  boolean isCancelled();

  /**
   * Runs {@code action} on cancellation, or now if already cancelled. Replaces the previous action.
   */
  void onCancel(Runnable action);
}
