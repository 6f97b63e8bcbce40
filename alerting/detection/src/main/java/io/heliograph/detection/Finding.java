package io.heliograph.detection;

/**
 * Something that is unusual in an operation. Values are in the units of the signal.
 *
 * @param deviations how unusual it is, in standard deviations
 * @param seen since it began
 * @param usualLow of the usual range in as many calls; with {@code usualHigh} 95 of 100 values
 * @param calls that it was seen in
 * @param startUnixSeconds when it began, as far as the data tell
 * @param smallestFound the smallest change that would have been found here, as a value
 * @param version that the service has had since shortly before; empty if it didn't change
 * @param versionUnixSeconds since when, or 0
 */
public record Finding(
    Operation operation,
    Signal signal,
    double deviations,
    double seen,
    double usualLow,
    double usualHigh,
    long calls,
    long startUnixSeconds,
    double smallestFound,
    String version,
    long versionUnixSeconds) {

  public Finding since(String newVersion, long sinceUnixSeconds) {
    return new Finding(
        operation,
        signal,
        deviations,
        seen,
        usualLow,
        usualHigh,
        calls,
        startUnixSeconds,
        smallestFound,
        newVersion,
        sinceUnixSeconds);
  }

  boolean isOfSame(Finding other) {
    return operation.equals(other.operation) && signal == other.signal;
  }
}
