package io.heliograph.detection;

/**
 * An anomaly in one signal of an operation. Values are in the units of the signal.
 *
 * @param deviations the size of the anomaly, in standard deviations
 * @param seen the observed value since the anomaly began
 * @param usualLow with {@code usualHigh}, the 95% baseline range for this number of calls
 * @param calls the number of calls observed
 * @param startUnixSeconds the estimated start of the anomaly
 * @param smallestFound the value at the minimum detectable change
 * @param version the service version deployed shortly before; empty if it didn't change
 * @param versionUnixSeconds when that version was first seen, or 0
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
