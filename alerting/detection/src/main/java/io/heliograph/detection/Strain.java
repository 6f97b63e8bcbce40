package io.heliograph.detection;

/**
 * How well what was learned of a service still fits.
 *
 * @param unusual part of the last three days in which it was worth an alert, from 0 to 1
 * @param loss how unlikely its steps were on average in the last three days
 * @param earlierLoss the same two weeks ago; 0 if that isn't known
 * @param learnedSinceUnixSeconds when the first of its operations was seen
 */
public record Strain(
    String service,
    double unusual,
    double loss,
    double earlierLoss,
    long learnedSinceUnixSeconds) {}
