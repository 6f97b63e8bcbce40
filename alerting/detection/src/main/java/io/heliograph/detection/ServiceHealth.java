package io.heliograph.detection;

/**
 * How well the detection does for a service.
 *
 * @param callsPerSecond that are usual now
 * @param limit what the evidence must be for an alert; 1 is usual
 * @param learnedSinceUnixSeconds when the first of its operations was seen
 * @param smallestErrorShare the smallest share of failures that its busiest operation is found by
 * @param smallestSlowdown by how many times the calls of that operation must take longer
 * @param loss how unlikely its steps were on average in the last day
 * @param earlierLoss the same two weeks ago; 0 if that isn't known
 */
public record ServiceHealth(
    String service,
    int operations,
    double callsPerSecond,
    double limit,
    long learnedSinceUnixSeconds,
    double smallestErrorShare,
    double smallestSlowdown,
    double loss,
    double earlierLoss) {}
