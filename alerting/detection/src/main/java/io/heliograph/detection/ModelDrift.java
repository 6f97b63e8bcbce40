package io.heliograph.detection;

/**
 * Model drift indicators: how well a service's models still fit.
 *
 * @param anomalousFraction the fraction of the last three days with enough evidence for an alert,
 *     from 0 to 1
 * @param loss the mean prediction loss over the last three days
 * @param earlierLoss the mean loss two weeks earlier; 0 if unknown
 * @param learnedSinceUnixSeconds when the first of its operations was seen
 */
public record ModelDrift(
    String service,
    double anomalousFraction,
    double loss,
    double earlierLoss,
    long learnedSinceUnixSeconds) {}
