package io.heliograph.alerting.delivery;

import java.util.function.UnaryOperator;

/**
 * A password or key, mostly by its name: {@code ${secret:NAME}}. Immutable.
 *
 * @param secrets puts values where secrets are named; may throw an {@link IllegalStateException}
 *     that tells people why it can't
 */
public record Secret(String text, UnaryOperator<String> secrets) {

  /** The current value, so that a new value counts at once. */
  String value() {
    return secrets.apply(text);
  }

  @Override
  public String toString() {
    return "***";
  }
}
