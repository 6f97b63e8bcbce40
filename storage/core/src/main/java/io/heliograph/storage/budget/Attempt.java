package io.heliograph.storage.budget;

import java.time.Duration;

/**
 * A part of a search that is stopped early, like a search that exceeds a limit. The search itself
 * continues. See {@link SearchBudget#begin}.
 *
 * @param time how long it may take
 * @param isLocal whether it is also stopped before a read from the object store
 */
public record Attempt(Duration time, boolean isLocal) {

  /** It has the form that {@link Truncation} recognizes. */
  static final String STOPPED = "search attempt limit exceeded (time or object store)";

  /** Whether a warning reports the end of an attempt, and not a limit of the whole search. */
  public static boolean isReason(String warning) {
    return warning.contains(STOPPED);
  }
}
