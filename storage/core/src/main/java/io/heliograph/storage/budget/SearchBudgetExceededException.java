package io.heliograph.storage.budget;

/**
 * Thrown when a search exceeds its time, byte or row limit, or is cancelled. The code that runs the
 * search either returns a partial result marked as incomplete, or fails with the reason.
 */
public final class SearchBudgetExceededException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public SearchBudgetExceededException(String reason) {
    super(reason);
  }
}
