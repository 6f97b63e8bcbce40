package io.heliograph.storage.budget;

import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;

/**
 * Thrown when a search exceeds its time, byte or row limit, or is cancelled. The code that runs the
 * search either returns a partial result marked as incomplete, or fails with the reason.
 */
public final class SearchBudgetExceededException extends RuntimeException implements Warning.Cause {

  private static final long serialVersionUID = 1L;

  private final WarningKind kind;

  /** Reports a limit of the whole search. */
  public SearchBudgetExceededException(String reason) {
    this(WarningKind.QUERY_LIMIT.warning(reason));
  }

  /** A caller that returns a partial result gets this warning back from {@link Warning#of}. */
  public SearchBudgetExceededException(Warning reason) {
    super(reason.text());
    this.kind = reason.kind();
  }

  @Override
  public WarningKind kind() {
    return kind;
  }
}
