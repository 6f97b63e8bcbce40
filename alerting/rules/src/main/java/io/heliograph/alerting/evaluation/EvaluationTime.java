package io.heliograph.alerting.evaluation;

import java.time.Duration;

/**
 * The time that all rules of a group are evaluated at.
 *
 * @param unixMillis the time of alert state changes
 * @param queryMillis the query time, and the timestamp of recorded samples
 */
record EvaluationTime(long unixMillis, long queryMillis) {

  static EvaluationTime of(long unixMillis, Duration queryOffset) {
    return new EvaluationTime(unixMillis, unixMillis - queryOffset.toMillis());
  }
}
