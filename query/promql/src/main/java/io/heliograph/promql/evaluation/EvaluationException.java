package io.heliograph.promql.evaluation;

/** Thrown if a valid query cannot be evaluated, for example because vector matching fails. */
public final class EvaluationException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public EvaluationException(String message) {
    super(message);
  }
}
