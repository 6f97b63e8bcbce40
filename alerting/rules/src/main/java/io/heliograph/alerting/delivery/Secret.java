package io.heliograph.alerting.delivery;

import java.util.function.UnaryOperator;

/**
 * A password or key, usually a reference: {@code ${secret:NAME}}. Immutable.
 *
 * @param secrets expands secret references; may throw an {@link IllegalStateException} with a
 *     message for users
 */
public record Secret(String text, UnaryOperator<String> secrets) {

  /** Looks up the current value, so that a change takes effect immediately. */
  String value() {
    return secrets.apply(text);
  }

  @Override
  public String toString() {
    return "***";
  }
}
