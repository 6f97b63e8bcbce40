package io.heliograph.alerting.evaluation;

/** An expression gave an answer that its rule can't use. */
final class UnusableResultException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  UnusableResultException(String message) {
    super(message);
  }
}
