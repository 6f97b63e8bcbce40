package io.heliograph.alerting.query;

/**
 * The condition under which a value is an alert. Its {@code toString} stands behind the expression.
 */
public sealed interface Condition permits Threshold, Unusual {}
