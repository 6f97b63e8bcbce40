package io.heliograph.alerting.evaluation;

import java.time.Duration;

/**
 * The time that all rules of a group are evaluated at.
 *
 * @param unixMillis when alerts change
 * @param queryMillis when series are looked at, and the time of what is recorded
 */
record EvaluationTime(long unixMillis, long queryMillis) {

  static EvaluationTime of(long unixMillis, Duration queryOffset) {
    return new EvaluationTime(unixMillis, unixMillis - queryOffset.toMillis());
  }
}
