package io.heliograph.alerting.query;

import java.util.Optional;

/**
 * An expression that the owner of its language's store evaluates: it is neither read nor checked
 * here.
 *
 * @param condition of a value that is an alert; each is one if there is none
 */
public record StoreExpression(Language language, String text, Optional<Condition> condition)
    implements Expression {

  @Override
  public String toString() {
    return condition.map(one -> text + " " + one).orElse(text);
  }
}
