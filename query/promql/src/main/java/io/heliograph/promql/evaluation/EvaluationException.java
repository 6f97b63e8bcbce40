package io.heliograph.promql.evaluation;

/** A query that is well formed but has no answer, such as for series that can't be matched. */
public final class EvaluationException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public EvaluationException(String message) {
    super(message);
  }
}
