package io.heliograph.promql.series;

/**
 * A summary of consecutive numbers of a series, none of which marks its end. Times are unix
 * milliseconds.
 *
 * @param count of samples, at least 1
 * @param startTime when the counter began, the same for all of them; 0 if that isn't known
 * @param min least number that is no NaN; NaN if there is none
 * @param max greatest number that is no NaN; NaN if there is none
 * @param fallen sum of the numbers that a lower one followed; NaN if that wasn't asked for
 */
public record SampleSummary(
    int count,
    long firstTime,
    long lastTime,
    long startTime,
    double first,
    double last,
    double min,
    double max,
    double sum,
    double fallen) {}
