package io.heliograph.alerting.query;

/**
 * A {@link StoreExpression} as one rule evaluates it. It keeps state between evaluations, such as
 * the time up to which it has read. Confined to one thread at a time.
 */
@FunctionalInterface
public interface StoreQuery {

  /**
   * The series that meet the expression's condition. May wait for a query slot.
   *
   * @throws RuntimeException if the query is invalid or exceeds a limit
   */
  QueryResult evaluate(long unixMillis);
}
