package io.heliograph.base.location;

import java.util.function.DoubleUnaryOperator;

/**
 * Sums over observations of requests. An observation is one request, or a pod's requests in one
 * step. Variances are estimated between observations, so they include the noise of sampling and
 * bursts. Confined to one thread.
 */
public final class Outcomes {
  private double observations;
  private double requests;
  private double errors;

  /* The sums of these products give the variance of the errors. */
  private double errorSquares;
  private double requestSquares;
  private double errorsTimesRequests;

  private double logDurations;
  private double logDurationSquares;

  /**
   * Adds an observation of at least one request.
   *
   * @param logDuration the mean natural logarithm of the durations, in any unit
   */
  public void observe(double count, double failed, double logDuration) {
    observations++;
    requests += count;
    errors += failed;
    errorSquares += failed * failed;
    requestSquares += count * count;
    errorsTimesRequests += failed * count;
    logDurations += logDuration;
    logDurationSquares += logDuration * logDuration;
  }

  /** Adds a multiple of other sums. */
  public void add(Outcomes other, double weight) {
    observations += weight * other.observations;
    requests += weight * other.requests;
    errors += weight * other.errors;
    errorSquares += weight * other.errorSquares;
    requestSquares += weight * other.requestSquares;
    errorsTimesRequests += weight * other.errorsTimesRequests;
    logDurations += weight * other.logDurations;
    logDurationSquares += weight * other.logDurationSquares;
  }

  /** Multiplies all sums. */
  public void decay(double factor) {
    add(this, factor - 1);
  }

  /** Replaces each sum, in a fixed order. This writes or reads them. */
  public void replaceAll(DoubleUnaryOperator replacement) {
    observations = replacement.applyAsDouble(observations);
    requests = replacement.applyAsDouble(requests);
    errors = replacement.applyAsDouble(errors);
    errorSquares = replacement.applyAsDouble(errorSquares);
    requestSquares = replacement.applyAsDouble(requestSquares);
    errorsTimesRequests = replacement.applyAsDouble(errorsTimesRequests);
    logDurations = replacement.applyAsDouble(logDurations);
    logDurationSquares = replacement.applyAsDouble(logDurationSquares);
  }

  Outcomes plus(Outcomes other, double weight) {
    Outcomes sum = new Outcomes();
    sum.add(this, 1);
    sum.add(other, weight);
    return sum;
  }

  /** Decayed sums never reach zero, so a fraction of an observation counts as none. */
  public boolean isEmpty() {
    return observations < 0.2;
  }

  double observations() {
    return observations;
  }

  double requests() {
    return requests;
  }

  /** The error ratio, or the mean logarithm of the durations. The sums must not be empty. */
  public double mean(Effect effect) {
    return effect == Effect.ERRORS
        ? Math.clamp(errors / requests, 0, 1)
        : logDurations / observations;
  }

  /** The sum of the squared deviations of the logarithms from their mean. */
  double squaredDeviations() {
    return Math.max(0, logDurationSquares - logDurations * logDurations / observations);
  }

  /** The number of requests that fail together: 20 if each span stands for 20 requests. */
  double errorDispersion() {
    double ratio = mean(Effect.ERRORS);
    double variance =
        errorSquares - 2 * ratio * errorsTimesRequests + ratio * ratio * requestSquares;
    double binomial = requests * ratio * (1 - ratio);
    return binomial < 1e-9 ? 1 : Math.max(1, variance / binomial);
  }
}
