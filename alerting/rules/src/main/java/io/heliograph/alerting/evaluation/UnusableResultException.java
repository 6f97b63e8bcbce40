package io.heliograph.alerting.evaluation;

/** Thrown when a rule cannot use the result of its expression. */
final class UnusableResultException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  UnusableResultException(String message) {
    super(message);
  }
}
